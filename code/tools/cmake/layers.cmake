# The layer of each source file. Each command of ./learn builds only what it runs, so put a new file
# in the last layer that will do (docs/contributing.md).
#
# A piece is compiled as one unit, the target raft-NAME. cli/CMakeLists.txt links the pieces into
# programs. Paths are relative to code/.

# ---- the first layer: no simulator

# Checks answer sheets.
piece(sheets
  tutor/answer_arithmetic.cpp tutor/answer_notation.cpp tutor/answer_reasons.cpp
  tutor/answer_sheet.cpp tutor/judge.cpp tutor/judged_answers.cpp tutor/questions.cpp
  tutor/words.cpp)

# The command line of the exercise checkers. It has its own copies of four files of `console`.
piece(exercise-main
  cli/small_programs/exercise_main.cpp
  cli/console/as_typed.cpp cli/console/program_errors.cpp cli/console/refuse.cpp
  cli/files/whole_file.cpp)

# The rest of raft-check-sheet, with its own copies of two files of `text`.
piece(check-sheet
  cli/small_programs/without_simulator.cpp
  text/lines.cpp text/nearest_word.cpp)

# The command line of raft-logs. It has its own copies of files of `console`, `text` and `program`.
piece(logs-main
  cli/small_programs/logs_main.cpp cli/commands/logs.cpp
  cli/console/as_typed.cpp cli/console/program_errors.cpp cli/console/refuse.cpp
  cli/console/shell_word.cpp cli/files/whole_file.cpp text/nearest_word.cpp)

# ---- the second layer: the simulator, with the plain and naive nodes
# It also has the folders of raft::core, which code/CMakeLists.txt names.

# The simulator's loop and the invariants.
piece(stage
  invariants/invariant.cpp invariants/invariants.cpp invariants/invariants_digest.cpp
  invariants/judge.cpp invariants/report.cpp invariants/rules.cpp invariants/snapshot_safety.cpp
  simulation/catalogue.cpp simulation/contacts.cpp simulation/liveness.cpp
  simulation/liveness_demand.cpp simulation/naive_host.cpp simulation/network.cpp
  simulation/network_model.cpp simulation/sent_messages.cpp simulation/stage.cpp
  simulation/stage_clients.cpp simulation/stage_faults.cpp simulation/stage_judge.cpp
  simulation/stage_named_clients.cpp simulation/stage_seats.cpp simulation/stage_time.cpp
  simulation/stepwise_driver.cpp)

# The linearizability checker for keys and values.
piece(linearizability
  linearizability/configurations.cpp linearizability/impossible_window.cpp
  linearizability/key_descent.cpp linearizability/key_footprint.cpp
  linearizability/key_operation.cpp linearizability/key_value_model.cpp
  linearizability/linearizability.cpp linearizability/linearization_search.cpp)

# Writes and draws traces.
piece(text
  rendering/annotated.cpp rendering/code_listing.cpp rendering/detail.cpp rendering/links.cpp
  rendering/message_words.cpp rendering/short_words.cpp rendering/step_summary.cpp
  rendering/steps.cpp rendering/steps_json.cpp rendering/svg.cpp rendering/svg_labels.cpp
  rendering/svg_layout.cpp rendering/svg_pills.cpp rendering/svg_strips.cpp rendering/svg_style.cpp
  rendering/terminal.cpp rendering/terminal_legend.cpp rendering/text_width.cpp
  rendering/transcript.cpp rendering/words.cpp
  text/diagnostic.cpp text/in_quotes.cpp text/lines.cpp text/nearest_word.cpp text/readable.cpp
  trace/code_path.cpp trace/flights.cpp trace/json_lines.cpp trace/node_name.cpp trace/replay.cpp)

# The plain Raft, as nodes for the simulator.
piece(plain-host
  plain_host/database_disk.cpp plain_host/database_driver.cpp plain_host/plain_nodes.cpp
  plain_host/step_recorder.cpp plain_host/step_values.cpp)

# The only file of raft::server that the demos need.
piece(simulated-disk
  storage/simulated_disk.cpp)

# The input and output of the demos.
piece(console
  cli/console/as_typed.cpp cli/console/crash_replay.cpp
  cli/console/demo_steps.cpp cli/console/demo_tables.cpp cli/console/diagnosis_text.cpp
  cli/console/enter_key.cpp cli/console/program_errors.cpp
  cli/console/reader_program.cpp cli/console/refuse.cpp cli/console/run_table.cpp
  cli/console/scene.cpp cli/console/screen.cpp cli/console/server_table.cpp cli/console/telling.cpp
  cli/files/diagnosis.cpp cli/files/installation.cpp cli/files/player_page.cpp
  cli/files/program_path.cpp cli/files/trace_file.cpp cli/files/whole_file.cpp)

# Demos 1 to 10, which wait for no piece after this one.
piece(demos
  cli/commands/command.cpp cli/commands/command_line.cpp cli/commands/demo.cpp
  ../chapters/01-background/demo.cpp ../chapters/02-election/demo.cpp
  ../chapters/03-replication/demo.cpp ../chapters/04-safety/demo.cpp
  ../chapters/05-membership/demo.cpp ../chapters/06-cluster/demo.cpp
  ../chapters/07-storage/demo.cpp ../chapters/08-compaction/demo.cpp
  ../chapters/09-clients/demo.cpp ../chapters/10-availability/demo.cpp)

# Demos 11 to 14.
piece(later-demos
  ../chapters/11-store/demo.cpp ../chapters/12-security/demo.cpp
  ../chapters/13-performance/demo.cpp ../chapters/14-testing/demo.cpp)

# The scenario language.
piece(scenario
  scenario/action.cpp scenario/agree.cpp scenario/blocks.cpp scenario/casting.cpp
  scenario/completion.cpp scenario/conditions.cpp scenario/differences.cpp scenario/director.cpp
  scenario/director_casting.cpp scenario/file_statements.cpp scenario/forged.cpp
  scenario/messages_on_their_way.cpp scenario/needs.cpp scenario/scenario.cpp
  scenario/scenario_line.cpp scenario/scenario_parser_actions.cpp
  scenario/scenario_parser_conditions.cpp scenario/scenario_parser_faults.cpp
  scenario/scenario_parser_stage.cpp scenario/scenario_printer_actions.cpp
  scenario/scenario_printer_conditions.cpp scenario/scenario_run.cpp scenario/scenario_text.cpp
  scenario/scenario_tokens.cpp scenario/scenario_values.cpp scenario/scenario_words.cpp
  scenario/session.cpp scenario/shrink.cpp scenario/why_it_broke.cpp)

# The input and output that `run` adds.
piece(run-console
  cli/console/book_comparison.cpp cli/console/interrupt.cpp cli/console/node_choice.cpp
  cli/console/run_diagnosis.cpp cli/console/run_verdict.cpp cli/console/seed_runs.cpp
  cli/console/shell_word.cpp cli/console/stall.cpp cli/console/step_text.cpp cli/console/why.cpp
  cli/console/written_over.cpp
  cli/files/scenario_files.cpp)

# The command `run`.
piece(run-command
  cli/commands/run.cpp)

# Checks the exercises that run a scenario.
piece(tasks
  tutor/event_condition.cpp tutor/hunt.cpp tutor/predictions.cpp tutor/readers_file.cpp
  tutor/simulated_verdict.cpp tutor/statement_rules.cpp tutor/task.cpp)

# ---- the third layer: everything
# It also has all files of the other libraries in code/CMakeLists.txt.

# The library's nodes in the simulator.
piece(nodes
  simulation/chapter_nodes.cpp simulation/dynamic_host.cpp simulation/dynamic_node.cpp
  simulation/part_types.cpp)

# The library's servers in the simulator, with their files.
piece(whole-servers
  simulation/simulated_files.cpp simulation/whole_servers.cpp)

# The demos do not read or export traces or histories, or check counters or transactions. In one
# piece, these sources also share nlohmann-json's parser.
piece(histories
  linearizability/client_history.cpp linearizability/client_overlap.cpp
  linearizability/counter_model.cpp linearizability/edn.cpp
  linearizability/history_failed_writes.cpp linearizability/history_file.cpp
  linearizability/history_lines.cpp linearizability/jepsen_history.cpp
  linearizability/model_explanation.cpp linearizability/model_partitions.cpp
  linearizability/model_search.cpp linearizability/txn_checker.cpp linearizability/txn_decoder.cpp
  linearizability/txn_model.cpp linearizability/txn_operation.cpp linearizability/txn_shrink.cpp
  linearizability/window_svg.cpp linearizability/window_timeline.cpp
  rendering/perfetto.cpp rendering/shiviz.cpp
  trace/json_reader.cpp trace/merge.cpp)

# The input and output of the other commands.
piece(cli
  cli/console/campaign_progress.cpp cli/console/campaign_table.cpp cli/console/explore_progress.cpp
  cli/console/line_reader.cpp cli/console/shell.cpp cli/console/wal_listing.cpp
  cli/files/read_trace_file.cpp cli/processes/tutor_process.cpp)

# The other commands.
piece(program
  cli/commands/bugs.cpp cli/commands/campaign.cpp cli/commands/check.cpp cli/commands/exercise.cpp
  cli/commands/explore.cpp cli/commands/judge.cpp cli/commands/matrix.cpp cli/commands/nodes.cpp
  cli/commands/own_raft.cpp cli/commands/shell.cpp cli/commands/trace.cpp cli/commands/wal.cpp
  cli/commands/logs.cpp cli/main.cpp)

# Every source file of these folders must be listed above.
require_pieces(cli/commands cli/console cli/files cli/processes invariants linearizability
  plain_host rendering scenario simulation text trace tutor)
