"""Tests that send the same requests to raftd and etcd. ../same_as_etcd.py runs them."""
