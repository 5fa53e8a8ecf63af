# Sourced by prepare, after jvm.sh, with java_home set: makes the ahead-of-time cache.

# train CACHE: runs a lone node and the first two of a cluster for a moment, with some requests where curl is at hand.
# The two have drives for an erasure code, and the first serves HTTPS, as nodes in production do.
# The JVM that runs all three keeps its classes, linked, and what it has learnt about its
# methods in the file, and later starts take half the time. Without the file everything works as well. If it fails, it says
# what the nodes said last.
train() (
  set +e
  cache=$1
  scratch=$(mktemp -d)
  trap '[[ -e "$cache" ]] || tail -n 3 "$scratch/errors" >&3; kill -KILL $(jobs -p); wait; rm -rf "$scratch" "$cache".new*' EXIT
  exec 3>&2 2> "$scratch/errors"
  unset COFFER_ROOT_PASSPHRASE COFFER_ROOT_ACCESS_KEY_ID COFFER_ROOT_SECRET_ACCESS_KEY COFFER_REGION COFFER_JOIN_TOKEN
  export COFFER_SINGLE_NODE_ZONES=true COFFER_HOST_FOLDER=$scratch/host XDG_STATE_HOME=$scratch/state
  # Below the ports that a system gives out by itself.
  port=$((20000 + RANDOM % 10000))

  (node "${untrained[@]}" init --data "$scratch/1" --cluster-host 127.0.0.1 --cluster-port $port > "$scratch/init") || exit
  touch "$scratch/running"
  COFFER_JOIN_TOKEN=$(sed -n 's/^token //p' "$scratch/init") main=coffer.node.Training \
    node -XX:AOTCacheOutput="$cache.new" "${trained[@]}" "$scratch/running" "$scratch/lone" \
    --data "$scratch/2" --drive "$scratch/2b" --port 0 --cluster-host 127.0.0.1 --cluster-port $((port + 10)) \
    --join 127.0.0.1:$port --cluster-id "$(sed -n 's/^cluster //p' "$scratch/init")" \
    serve --data "$scratch/1" --drive "$scratch/1b" --port 0 --tls > "$scratch/out" &
  nodes=$!
  await_joined "$scratch/out" $nodes || exit
  ask "$scratch" "$(url ready "$scratch/out")" "$(url joined "$scratch/out")" > /dev/null ||
    echo "prepare: the training is incomplete: $(grep -m 1 ^curl: "$scratch/errors")" >&3
  rm "$scratch/running"
  wait $nodes && mv -f "$cache.new" "$cache"
)

# In place of the shell: for subshells. [main=CLASS] node [JVM OPTION...] ARGUMENT...
node() {
  local options=()
  while [[ "$1" == -* ]]; do
    options+=("$1")
    shift
  done
  exec "$java_home/bin/java" "${jvm_options[@]}" ${options[@]+"${options[@]}"} -cp "$(class_path)" "${main:-coffer.node.Main}" "$@"
}

await_joined() {
  local _
  for _ in {1..2400}; do
    ! grep -qs '^coffer joined' "$1" || return 0
    kill -0 "$2" || return 1
    sleep 0.1
  done
  return 1
}

url() {
  sed -n "s/^coffer $1 //p" "$2"
}

# ask FOLDER URL...: sends each node what clients and health checks usually do, and fails if a request does.
ask() {
  local url bucket folder=$1
  command -v curl > /dev/null || return 0
  # shellcheck disable=SC1091
  . "$folder/1/root-credentials"
  export CURL_CA_BUNDLE=$folder/1/tls/ca.pem
  head -c 4096 /dev/urandom > "$folder/inline"
  head -c 200000 /dev/urandom > "$folder/packed"
  head -c 5000000 /dev/urandom > "$folder/coded"
  shift
  signed -X PUT "$1/training" && signed -X PUT --data "$directory" "$1/training--zone1-az1--x-s3" || return
  for bucket in training training--zone1-az1--x-s3; do
    for url in "$@"; do
      use_objects "$folder/inline" "$url/$bucket/inline-[1-$requests]" || return
    done
  done
  await_code "$1" || return
  for url in "$@"; do
    use_objects "$folder/packed" "$url/training/packed-[1-$((requests / 10))]" &&
      use_objects "$folder/coded" "$url/training/coded-[1-$((requests / 20))]" --header 'x-amz-server-side-encryption: aws:kms' &&
      fetch_cells "$url/training/coded-[1-$((requests / 20))]" &&
      signed "$url/training?list-type=2" &&
      signed --head "$url/training/inline-[1-10]" &&
      signed -X DELETE "$url/training/{packed,coded}-1" || return
  done
  # Each with a full handshake.
  request --no-sessionid --header 'Connection: close' "$1/-/{ready,status}?[1-$((requests / 5))]"
}

# use_objects FILE URLS [OPTION OF THE PUT...]
use_objects() {
  signed --upload-file "$1" "${@:2}" && signed "$2"
}

# With 2+2, each of the two nodes can decode a whole object alone. Ranges within a cell need the other one.
fetch_cells() {
  local cell
  for cell in 0 1 2 3; do
    signed --range "$((cell << 20))-$((((cell + 1) << 20) - 1))" "$1" || return
  done
}

await_code() {
  local _
  for _ in {1..120}; do
    [[ "$(request "$1/-/status")" != *'"2+2"'* ]] || return 0
    sleep 0.5
  done
  echo "curl: the status names no erasure code" >&2
  return 1
}

# For JVMs that need not learn.
untrained=(-Dcoffer.warming-rounds=0 -XX:TieredStopAtLevel=1)
if [[ "${COFFER_TRAIN:-}" == brief ]]; then
  # A cache with the profiles of a JVM without the second compiler would keep ciphers and digests from it for good.
  trained=("${untrained[@]}" -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining)
  requests=20
else
  # So many that the second compiler compiles cipher and digests now, and therefore soon at later starts.
  trained=(-Dcoffer.warming-rounds=50000)
  requests=600
fi

directory='<CreateBucketConfiguration><Location><Type>AvailabilityZone</Type><Name>zone1-az1</Name></Location><Bucket>
  <Type>Directory</Type><DataRedundancy>SingleAvailabilityZone</DataRedundancy></Bucket></CreateBucketConfiguration>'

request() {
  curl --no-progress-meter --fail --fail-early --retry 2 --noproxy '*' --parallel --parallel-max 8 --max-time 20 "$@"
}

signed() {
  request --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" --aws-sigv4 aws:amz:us-east-1:s3 \
    --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$@"
}
