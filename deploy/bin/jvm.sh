# Sourced with root set: where a node's files are, and how its JVM is started. They are where Maven makes them in a
# checkout, and in node/ of an unpacked archive.
# The bash of macOS takes an empty array for an unset variable, which is why some arrays are expanded as ${name[@]+"${name[@]}"}.
config=
# Defaults that a package sets.
package_options=()
if [[ -d "$root/deploy" ]]; then
  node_files=$root/node/target data=$root/data lab_files=$root/deploy/lab/target manual=$root/target/manual
else
  # By default where the command is called, not in a folder that may be read-only. Other packages name theirs.
  node_files=$root/node data=data lab_files=$root/node/lab manual=$root/manual
  [[ ! -r "$node_files/data-folder" ]] || data=$(< "$node_files/data-folder")
  [[ ! -r "$node_files/config-file" ]] || config=$(< "$node_files/config-file")
  # A user who may not enter the package's host folder keeps the usual one.
  if [[ -r "$node_files/host-folder" && -x "$(< "$node_files/host-folder")" ]]; then
    package_options+=("-Dcoffer.host-folder=$(< "$node_files/host-folder")")
  fi
  [[ ! -r "$node_files/package-key" ]] || package_options+=("-Dcoffer.package-key=$(< "$node_files/package-key")")
  [[ ! -d "$root/container" ]] || package_options+=(-Dcoffer.container=true)
fi

# The last that a build makes.
built=$node_files/lib/.complete
cache=$node_files/coffer.aot
native=$node_files/native
# A Java runtime of the modules that a node uses, with RocksDB in it.
runtime=$node_files/runtime

# A node's share of the memory on a laptop, in MiB. The sizes in jvm_options are for it.
usual_share=2048

# A node recognizes the errors of a disk by the C library's messages, so these must not be translated.
callers_language=${LANGUAGE-}
export LANGUAGE=C

# The collector suits a small heap of large, short-lived arrays.
jvm_options=(
  --enable-native-access=ALL-UNNAMED
  --sun-misc-unsafe-memory-access=allow
  --add-opens java.base/jdk.internal.misc=ALL-UNNAMED
  -Xmx768m
  # Most of the heap is for buffers that outlive collections of the young generation under load.
  -XX:NewRatio=3
  # For Raft logs, other nodes' connections, and the buffers of threads that use sockets and disks.
  -XX:MaxDirectMemorySize=1280m
  -XX:+UseParallelGC
  # Otherwise loading classes causes several full collections in a node's first minute under load.
  -XX:MetaspaceSize=256m
  # Calls between nodes wait on virtual threads: who finds an answer wakes the one that waits, not another that does.
  -Djdk.pollerMode=1
  -XX:+ExitOnOutOfMemoryError
  # Nothing changes the code of a running node: neither the lab's faults nor another agent.
  -XX:-EnableDynamicAgentLoading
  "-Dcoffer.data=$data"
  "-Dcoffer.manual=$manual"
  ${config:+"-Dcoffer.config=$config"}
)
[[ ! -d "$node_files/isa-l" ]] || jvm_options+=("-Dcoffer.isal.library=$node_files/isa-l/libisal.so")
# AES-GCM uses the processor's instructions only once C2 has compiled these methods. The JVM ranks methods by calls, not by
# bytes, so they would stay at the end of its queue. A method goes first if its caller waits for it.
jvm_options+=(-XX:CompileCommand=quiet)
for method in com.sun.crypto.provider.{GHASH::processBlocks,GHASH::update,CounterMode::crypt}; do
  jvm_options+=("-XX:CompileCommand=CompileThresholdScaling,$method,0.02" "-XX:CompileCommand=BackgroundCompilation,$method,false")
done

# find_cgroups ROOT CONTROLLER: sets cgroups to the folders of this process's cgroup and of those above it, its own first.
find_cgroups() {
  local controllers path mount='' group
  cgroups=()
  [[ ! -r "$1/proc/self/cgroup" ]] || while IFS=: read -r _ controllers path; do
    if [[ ",$controllers," == *",$2,"* ]]; then
      mount=$1/sys/fs/cgroup/$2 group=${path%/}
    elif [[ -z "$controllers$mount" ]]; then
      mount=$1/sys/fs/cgroup group=${path%/}
    fi
  done < "$1/proc/self/cgroup"
  while [[ -n "$mount" ]]; do
    # A container may see its own cgroup as the root, and yet be told its whole path.
    [[ ! -d "$mount$group" ]] || cgroups+=("$mount$group")
    [[ "$group" == */* ]] || break
    group=${group%/*}
  done
}

# has_few_cores ROOT: succeeds if the machine, a CPU set or a container's CPU limit allows at most four cores.
has_few_cores() {
  local cgroups cgroup quota period
  # These variables are meant for other programs, but nproc would obey them.
  [[ "$(OMP_NUM_THREADS='' OMP_THREAD_LIMIT='' nproc 2> /dev/null)" != [1-4] ]] || return 0
  find_cgroups "$1" cpu
  for cgroup in ${cgroups[@]+"${cgroups[@]}"}; do
    quota='' period=''
    if [[ -r "$cgroup/cpu.max" ]]; then
      read -r quota period < "$cgroup/cpu.max"
    elif [[ -r "$cgroup/cpu.cfs_quota_us" ]]; then
      quota=$(< "$cgroup/cpu.cfs_quota_us") period=$(< "$cgroup/cpu.cfs_period_us")
    fi
    [[ "$quota $period" =~ ^[0-9]+\ [0-9]+$ ]] && ((quota <= 4 * period)) && return 0
  done
  return 1
}

# Overrides for the commands that run no node.
command_options=()
if has_few_cores ''; then
  # With few cores the compiler takes its time from requests, for minutes after each start. Less inlining saves two thirds
  # of that time, and costs a warm node a few percent.
  jvm_options+=(-XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6)
  # Linux shares the CPU among threads. Two compiler threads among dozens of busy ones would leave a node that restarts
  # under load in the interpreter for minutes. The JVM ends those that are idle.
  jvm_options+=(-XX:CICompilerCount=12)
  command_options+=(-XX:CICompilerCount=2)
fi

# find_share [ROOT]: sets share to the MiB that a node may take, by /proc and /sys below ROOT.
# The limit of its own cgroup is meant for it. A machine, or a cgroup above, is shared with other programs: of that it
# takes the usual share, and half of what there is above 32 GiB.
find_share() {
  local system=${1:-} name kib cgroups cgroup file limit total=$usual_share own=''
  if [[ -r "$system/proc/meminfo" ]]; then
    read -r name kib _ < "$system/proc/meminfo"
    [[ "$name" != MemTotal: ]] || total=$((kib >> 10))
  fi
  find_cgroups "$system" memory
  for cgroup in ${cgroups[@]+"${cgroups[@]}"}; do
    for file in "$cgroup"/memory.{max,high,limit_in_bytes}; do
      limit=
      [[ ! -r "$file" ]] || read -r limit < "$file" || true
      [[ "$limit" =~ ^[0-9]{1,18}$ ]] && ((limit >> 20 < total)) || continue
      total=$((limit >> 20))
      [[ "$cgroup" != "${cgroups[0]}" ]] || own=$total
    done
  done
  share=$((total > 32768 ? usual_share + (total - 32768) / 2 : usual_share))
  # A machine of 2 GiB reports somewhat less.
  ((total >= usual_share * 9 / 10)) && [[ -z "$own" ]] || share=$total
}

# size_jvm COMMAND [ROOT]: fits heap and direct memory to the node's share. Its caches follow: see the class Machine.
size_jvm() {
  local share
  if [[ -z "${COFFER_MEMORY:-}" ]]; then
    find_share "${2:-}"
    # The nodes of a local cluster inherit these options, and share the machine.
    [[ "$1" != cluster ]] || share=$((share < usual_share ? share : usual_share))
  elif [[ "$COFFER_MEMORY" =~ ^([1-9][0-9]{0,6})\ ?([MmGg])(i|iB)?$ ]]; then
    share=${BASH_REMATCH[1]}
    [[ "${BASH_REMATCH[2]}" == [Mm] ]] || share=$((share << 10))
  else
    echo "coffer: COFFER_MEMORY = $COFFER_MEMORY: expected a whole number of MiB or GiB, for example 8GiB" >&2
    exit 2
  fi
  ((share != usual_share)) || return 0
  # Beyond 4 GiB nothing uses more heap; and below 32 the JVM keeps the pointers that the cache was made for.
  local heap=$((share < 512 ? 128 : share > 16384 ? 4096 : share / 4))
  local direct=$((heap * 5 / 2 > 4096 ? 4096 : heap * 5 / 2))
  ((share < usual_share || heap > 768)) || heap=768
  jvm_options+=("-Xmx${heap}m" "-XX:MaxDirectMemorySize=${direct}m" "-Dcoffer.memory-mib=$share")
}

# use_java JDK: chooses the runtime if it was made of this JDK, otherwise the JDK.
use_java() {
  java_home=$1
  [[ ! -e "$runtime/jdk" || "$(< "$runtime/jdk")" != "$(< "$1/release")" ]] || use_runtime
}

use_runtime() {
  java_home=$runtime
  jvm_options+=(--enable-native-access=rocksdbjni)
}

# The ahead-of-time cache is good for one class path in one order, whatever the user's language.
class_path() {
  local LC_ALL=C IFS=: jar jars=()
  for jar in "$node_files"/node-*.jar "$node_files"/lib/*.jar; do
    [[ "$java_home" == "$runtime" && "$jar" == */rocksdbjni-* ]] || is_s3_client "$jar" || jars+=("$jar")
  done
  echo "${jars[*]}"
}

# The AWS SDK, for the commands that are clients of a server. A node would open each of its jars at its start.
is_s3_client() {
  [[ "$1" == */lib/software.amazon.awssdk.*.jar ]]
}

# Appended to the class path, where the cache allows more jars.
add_s3_client() {
  local jar
  for jar in "$node_files"/lib/*.jar; do
    ! is_s3_client "$jar" || CLASSPATH+=:$jar
  done
}

# start_jvm ARGUMENT...: becomes the JVM in java_home, which runs the command that the arguments are.
start_jvm() {
  size_jvm "${1:-}"
  jvm_options+=(${package_options[@]+"${package_options[@]}"})
  [[ "${1:-}" =~ ^(serve|cluster)$ ]] || jvm_options+=(${command_options[@]+"${command_options[@]}"})
  [[ ! -e "$cache" ]] || jvm_options+=(-XX:AOTCache="$cache" -Xlog:aot*=off,cds*=off)
  [[ ! -d "$native" ]] || jvm_options+=("-Djava.library.path=$native")
  # Two arenas: native memory of RocksDB would otherwise be kept once for each thread.
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2}
  # RocksDB's cache is read at random: huge pages, where the kernel gives them to those who ask.
  export GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1}
  # Whatever a node writes is its owner's alone, the files of its libraries too.
  umask 077
  # Not by -cp: lists of processes stay legible.
  CLASSPATH=$(class_path)
  [[ "${1:-}" =~ ^(serve|init|cluster|version)$ ]] || add_s3_client
  export CLASSPATH
  # shellcheck disable=SC2086 # options are words
  exec "$java_home/bin/java" "${jvm_options[@]}" ${COFFER_JAVA_OPTS:-} coffer.node.Main "$@"
}

# start_lab ARGUMENT...: becomes the JVM of "coffer lab". Nodes never have its classes.
# It leaves CLASSPATH, LANGUAGE and the umask as they were, because the command of "lab run" inherits them.
start_lab() {
  local classes
  LANGUAGE=$callers_language
  [[ -n "$LANGUAGE" ]] || unset LANGUAGE
  classes=$(echo "$lab_files"/lab-*.jar):$(class_path)
  # The proxy's TLS needs the AES instructions, which only the last tier of the compiler uses.
  local compiler=(-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5) heap=128m
  [[ " $* " != *" --proxy "* ]] || compiler=(-XX:TieredStopAtLevel=4)
  # An attached lab is its own supervisor.
  [[ " $* " != *" --attached "* ]] || heap=256m
  local properties=("-Dcoffer.installation=$root")
  # Without a locale, Java replaces all letters outside ASCII in the arguments of "lab run". Its command gets LC_ALL back.
  if [[ "${1:-}" == run && "$(locale charmap 2> /dev/null)" == ANSI_X3.4-1968 ]]; then
    properties+=("-Dcoffer.callers-lc-all=${LC_ALL-}")
    export LC_ALL=C.UTF-8
  fi
  exec "$java_home/bin/java" "-Xmx$heap" -XX:+UseSerialGC -XX:-UsePerfData "${compiler[@]}" "${properties[@]}" \
    -cp "$classes" coffer.lab.command.Main "$@"
}
