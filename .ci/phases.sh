# shellcheck shell=bash
# Sourced by .ci/run, with phases set to an empty folder: runs commands as named phases, alone or side by side, and measures them.
# Only a command's own status counts: bash ignores set -e within a function that runs as a phase.

declare -A started=()

# Prints the clock ticks in which the machine's cores have been idle, and all their ticks.
ticks() {
  local _ user nice system idle iowait irq softirq steal
  read -r _ user nice system idle iowait irq softirq steal _ < /proc/stat
  echo "$((idle + iowait)) $((user + nice + system + idle + iowait + irq + softirq + steal))"
}

# phase NAME COMMAND...: runs the command, and returns its status. Its CPU time leaves out the nodes that outlive the command which
# started them, such as those of "coffer cluster up". The idle share is of the whole machine.
phase() {
  local name=$1 began=$SECONDS status=0 result=passed TIMEFORMAT='%0U %0S' user system idle_before all_before idle all
  shift
  read -r idle_before all_before < <(ticks)
  # In a subshell, so that the time of a background phase that ends meanwhile does not count.
  ({ time "$@" 2>&3 3>&-; } 3>&2 2> "${phases:?}/$name.cpu") || { status=$? result=FAILED; }
  read -r idle all < <(ticks)
  read -r user system < <(tail -n 1 "$phases/$name.cpu") || true
  printf '%-16s %6d s %6d s %6d s %4d %%  %s\n' "$name" "$began" "$((SECONDS - began))" "$((user + system))" \
    "$((100 * (idle - idle_before) / (all - all_before + 1)))" "$result" >> "$phases/table"
  return "$status"
}

# start_phases NAME COMMAND...: runs a command in the background that has phases of its own. It has its own process group, so that
# end_phases can end all of it.
start_phases() {
  set -m
  "${@:2}" < /dev/null > "$phases/$1.log" 2>&1 &
  started[$1]=$!
  set +m
}

# start_phase NAME COMMAND...: runs one phase in the background.
start_phase() {
  start_phases "$1" phase "$@"
}

# await_phase NAME: waits for what was started in the background, prints its output, and returns its status.
await_phase() {
  local status=0
  wait "${started[$1]}" || status=$?
  unset "started[$1]"
  cat "$phases/$1.log"
  return "$status"
}

# Prints what the user's own host folders have. A test that leaves a key there would leave it for good.
host_folders() {
  local folder
  for folder in "${COFFER_HOST_FOLDER:-}" "${XDG_STATE_HOME:+$XDG_STATE_HOME/coffer}" ~/.local/state/coffer; do
    [[ ! -d "$folder" ]] || find "$folder" -mindepth 1
  done | LC_ALL=C sort -u
}

# host_folders_unchanged FILE: fails if they have anything that is not in this earlier output of host_folders.
host_folders_unchanged() {
  local added
  added=$(host_folders | LC_ALL=C comm -13 "$1" -)
  [[ -z "$added" ]] || printf '%s\n' "run: a test or the build has written to the user's host folder:" "$added" >&2
  [[ -z "$added" ]]
}

# Ends the phases that still run, and prints the times of the others.
end_phases() {
  local group
  for group in "${started[@]}"; do
    kill -- "-$group" 2> /dev/null || true
  done
  printf '%-16s %8s %8s %8s %6s\n' phase start wall CPU idle
  [[ ! -e "$phases/table" ]] || sort -s -n -k 2,2 "$phases/table"
}
