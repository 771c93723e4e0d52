# The layer of each source file. Each command of ./learn builds only what it runs, so put a new file
# in the last layer that will do (docs/contributing.md).
#
# A piece is compiled as one unit, the target raft-NAME. tools/cli/CMakeLists.txt links the pieces
# into programs. Paths are relative to code/.

# ---- the first layer: no simulator

# Checks answer sheets.
piece(sheets
  sim/tutor/answer_arithmetic.cpp sim/tutor/answer_notation.cpp sim/tutor/answer_phrases.cpp
  sim/tutor/answer_reasons.cpp sim/tutor/answer_sheet.cpp sim/tutor/judge.cpp
  sim/tutor/judged_answers.cpp sim/tutor/questions.cpp sim/tutor/words.cpp)

# The command line of the exercise checkers. It has its own copies of four files of `console`.
piece(exercise-main
  tools/cli/small_programs/exercise_main.cpp tools/cli/console/as_typed.cpp
  tools/cli/console/program_errors.cpp tools/cli/console/refuse.cpp tools/cli/files/whole_file.cpp)

# The rest of raft-check-sheet, with its own copies of two files of `text`.
piece(check-sheet
  tools/cli/small_programs/without_simulator.cpp
  analysis/text/lines.cpp analysis/text/nearest_word.cpp)

# The command line of raft-logs. It has its own copies of files of `console`, `text` and `program`.
piece(logs-main
  tools/cli/small_programs/logs_main.cpp tools/cli/commands/logs.cpp tools/cli/console/as_typed.cpp
  tools/cli/console/program_errors.cpp tools/cli/console/refuse.cpp
  tools/cli/console/shell_word.cpp tools/cli/files/whole_file.cpp
  analysis/text/nearest_word.cpp)

# ---- the second layer: the simulator, with the plain and naive nodes
# It also has the folders of raft::core, which code/raft/CMakeLists.txt names.

# The simulator's loop and the invariants.
piece(stage
  analysis/invariants/invariant.cpp analysis/invariants/invariants.cpp
  analysis/invariants/invariants_digest.cpp analysis/invariants/judge.cpp
  analysis/invariants/report.cpp analysis/invariants/rules.cpp
  analysis/invariants/snapshot_safety.cpp analysis/invariants/commit_attribution.cpp
  sim/background/naive_replication.cpp sim/simulation/catalogue.cpp sim/simulation/contacts.cpp
  sim/simulation/liveness.cpp sim/simulation/liveness_demand.cpp sim/simulation/naive_host.cpp
  sim/simulation/network.cpp sim/simulation/network_model.cpp sim/simulation/sent_messages.cpp
  sim/simulation/setup_fields.cpp sim/simulation/stage_setup.cpp
  sim/simulation/stage.cpp sim/simulation/stage_clients.cpp sim/simulation/stage_faults.cpp
  sim/simulation/stage_judge.cpp sim/simulation/stage_named_clients.cpp
  sim/simulation/stage_seats.cpp sim/simulation/stage_time.cpp sim/simulation/stepwise_driver.cpp)

# The linearizability checker for keys and values.
piece(linearizability
  analysis/linearizability/configurations.cpp analysis/linearizability/impossible_window.cpp
  analysis/linearizability/key_descent.cpp analysis/linearizability/key_footprint.cpp
  analysis/linearizability/key_operation.cpp analysis/linearizability/key_value_model.cpp
  analysis/linearizability/linearizability.cpp analysis/linearizability/linearization_search.cpp)

# Writes and draws traces.
piece(text
  analysis/rendering/annotated.cpp analysis/rendering/code_listing.cpp
  analysis/rendering/detail.cpp analysis/rendering/library_listing.cpp
  analysis/rendering/links.cpp analysis/rendering/message_words.cpp
  analysis/rendering/short_words.cpp analysis/rendering/step_summary.cpp
  analysis/rendering/steps.cpp analysis/rendering/steps_json.cpp analysis/rendering/svg.cpp
  analysis/rendering/svg_labels.cpp analysis/rendering/svg_layout.cpp
  analysis/rendering/svg_pills.cpp analysis/rendering/svg_strips.cpp
  analysis/rendering/svg_style.cpp analysis/rendering/terminal.cpp
  analysis/rendering/terminal_legend.cpp analysis/rendering/text_width.cpp
  analysis/rendering/transcript.cpp analysis/rendering/words.cpp analysis/text/diagnostic.cpp
  analysis/text/in_quotes.cpp analysis/text/lines.cpp analysis/text/nearest_word.cpp
  analysis/text/readable.cpp analysis/trace/code_path.cpp analysis/trace/flights.cpp
  analysis/trace/json_lines.cpp analysis/trace/node_name.cpp analysis/trace/replay.cpp)

# The plain Raft, as nodes for the simulator.
piece(plain-host
  sim/plain_host/database_disk.cpp sim/plain_host/database_driver.cpp
  sim/plain_host/plain_nodes.cpp sim/plain_host/step_recorder.cpp sim/plain_host/step_values.cpp)

# The only file of raft::server that the demos need.
piece(simulated-disk
  raft/storage/simulated_disk.cpp)

# The input and output of the demos.
piece(console
  tools/cli/console/as_typed.cpp tools/cli/console/crash_replay.cpp
  tools/cli/console/demo_steps.cpp tools/cli/console/demo_tables.cpp
  tools/cli/console/diagnosis_text.cpp tools/cli/console/enter_key.cpp
  tools/cli/console/program_errors.cpp tools/cli/console/reader_program.cpp
  tools/cli/console/refuse.cpp tools/cli/console/run_table.cpp tools/cli/console/scene.cpp
  tools/cli/console/screen.cpp tools/cli/console/server_table.cpp tools/cli/console/telling.cpp
  tools/cli/files/diagnosis.cpp tools/cli/files/installation.cpp web/player/player_page.cpp
  tools/cli/files/program_path.cpp tools/cli/files/trace_file.cpp tools/cli/files/whole_file.cpp)

# Demos 1 to 10, which wait for no piece after this one.
piece(demos
  tools/cli/commands/command.cpp tools/cli/commands/command_line.cpp tools/cli/commands/demo.cpp
  ../chapters/01-background/demo.cpp ../chapters/02-election/demo.cpp
  ../chapters/03-replication/demo.cpp ../chapters/04-safety/demo.cpp
  ../chapters/05-membership/demo.cpp ../chapters/06-cluster/demo.cpp
  ../chapters/07-storage/demo.cpp ../chapters/08-compaction/demo.cpp
  ../chapters/09-clients/demo.cpp ../chapters/10-availability/demo.cpp)

# Demos 11 to 15. The last runs only in `raft`, because it uses the library's nodes.
piece(later-demos
  ../chapters/11-store/demo.cpp ../chapters/12-security/demo.cpp
  ../chapters/13-performance/demo.cpp ../chapters/14-testing/demo.cpp
  ../chapters/15-production/demo.cpp)

# The scenario language.
piece(scenario
  sim/scenario/action.cpp sim/scenario/agree.cpp sim/scenario/blocks.cpp sim/scenario/casting.cpp
  sim/scenario/completion.cpp sim/scenario/conditions.cpp sim/scenario/differences.cpp
  sim/scenario/director.cpp sim/scenario/director_casting.cpp sim/scenario/file_statements.cpp
  sim/scenario/forged.cpp sim/scenario/messages_on_their_way.cpp sim/scenario/needs.cpp
  sim/scenario/scenario.cpp sim/scenario/scenario_line.cpp sim/scenario/scenario_parser_actions.cpp
  sim/scenario/scenario_parser_conditions.cpp sim/scenario/scenario_parser_faults.cpp
  sim/scenario/scenario_parser_stage.cpp sim/scenario/scenario_printer_actions.cpp
  sim/scenario/scenario_printer_conditions.cpp sim/scenario/scenario_run.cpp
  sim/scenario/scenario_text.cpp sim/scenario/scenario_tokens.cpp sim/scenario/scenario_values.cpp
  sim/scenario/scenario_words.cpp sim/scenario/session.cpp sim/scenario/shrink.cpp
  sim/scenario/set_statement.cpp sim/scenario/why_it_broke.cpp)

# The input and output that `run` adds.
piece(run-console
  tools/cli/console/book_comparison.cpp tools/cli/console/interrupt.cpp
  tools/cli/console/node_choice.cpp tools/cli/console/run_diagnosis.cpp
  tools/cli/console/run_verdict.cpp tools/cli/console/seed_runs.cpp
  tools/cli/console/shell_word.cpp tools/cli/console/stall.cpp tools/cli/console/step_text.cpp
  tools/cli/console/why.cpp tools/cli/console/written_over.cpp tools/cli/files/scenario_files.cpp)

# The command `run`.
piece(run-command
  tools/cli/commands/run.cpp)

# Checks the exercises that run a scenario.
piece(tasks
  sim/tutor/event_condition.cpp sim/tutor/hunt.cpp sim/tutor/predictions.cpp
  sim/tutor/readers_file.cpp sim/tutor/simulated_verdict.cpp sim/tutor/statement_rules.cpp
  sim/tutor/near_miss.cpp sim/tutor/task.cpp)

# ---- the third layer: everything
# It also has all files of the other libraries in each wing's CMakeLists.txt.

# The Byzantine generals of exercise 1.4.
piece(oral-messages
  sim/background/oral_messages.cpp)

# The library's nodes in the simulator.
piece(nodes
  sim/library_host/library_nodes.cpp sim/library_host/library_steps.cpp)

# The library's servers in the simulator, with their files.
piece(whole-servers
  sim/simulation/simulated_files.cpp sim/simulation/whole_servers.cpp)

# The demos do not read or export traces or histories, or check counters or transactions. In one
# piece, these sources also share nlohmann-json's parser.
piece(histories
  analysis/linearizability/client_history.cpp analysis/linearizability/client_overlap.cpp
  analysis/linearizability/counter_model.cpp analysis/linearizability/edn.cpp
  analysis/linearizability/history_failed_writes.cpp analysis/linearizability/history_file.cpp
  analysis/linearizability/history_lines.cpp analysis/linearizability/jepsen_history.cpp
  analysis/linearizability/model_explanation.cpp analysis/linearizability/model_partitions.cpp
  analysis/linearizability/model_search.cpp analysis/linearizability/txn_checker.cpp
  analysis/linearizability/txn_decoder.cpp analysis/linearizability/txn_model.cpp
  analysis/linearizability/txn_operation.cpp analysis/linearizability/txn_shrink.cpp
  analysis/linearizability/window_svg.cpp analysis/linearizability/window_timeline.cpp
  analysis/rendering/perfetto.cpp analysis/rendering/shiviz.cpp analysis/trace/json_reader.cpp
  analysis/trace/merge.cpp)

# Demos 16 and 17, which run examples/box-office/ on the test cluster.
piece(box-office-demos
  ../chapters/16-machine/demo.cpp ../chapters/17-api/demo.cpp)

# The input and output of the other commands.
piece(cli
  tools/cli/console/campaign_progress.cpp tools/cli/console/campaign_table.cpp
  tools/cli/console/explore_progress.cpp tools/cli/console/line_reader.cpp
  tools/cli/console/shell.cpp tools/cli/console/wal_listing.cpp tools/cli/files/read_trace_file.cpp
  tools/cli/processes/tutor_process.cpp)

# The other commands.
piece(program
  tools/cli/commands/bugs.cpp tools/cli/commands/campaign.cpp tools/cli/commands/check.cpp
  tools/cli/commands/exercise.cpp tools/cli/commands/explore.cpp tools/cli/commands/judge.cpp
  tools/cli/commands/matrix.cpp tools/cli/commands/nodes.cpp tools/cli/commands/own_raft.cpp
  tools/cli/commands/shell.cpp tools/cli/commands/trace.cpp tools/cli/commands/wal.cpp
  tools/cli/commands/logs.cpp tools/cli/main.cpp)

# Every source file of these folders must be listed above.
require_pieces(analysis/invariants analysis/linearizability analysis/rendering analysis/text
  analysis/trace sim/background sim/library_host sim/plain_host sim/scenario sim/simulation sim/tutor
  tools/cli/commands tools/cli/console tools/cli/files tools/cli/processes)
