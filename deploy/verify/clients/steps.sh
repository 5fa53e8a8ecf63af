# Sourced by sessions that are shell scripts.
# step NAME COMMAND...: runs a command and prints whether it succeeded. refused NAME COMMAND...: the same for one that must fail.
# shellcheck shell=bash

: "${AWS_ENDPOINT_URL:?sessions run only against a node of check-clients}"

steps_failed=0

# The command that runs the client's session.py, which can import steps.py and samples.py.
python_session=(env "PYTHONPATH=${STEPS%/*}" "$CLIENT/bin/python" "${0%/*}/session.py")

step() {
  local name=$1
  shift
  if "$@"; then
    printf '\npass %s\n' "$name"
  else
    printf '\nFAIL %s\n' "$name"
    steps_failed=1
  fi
}

refused() {
  local name=$1
  shift
  if "$@"; then
    printf '\nFAIL %s\n' "$name"
    steps_failed=1
  else
    printf '\npass %s\n' "$name"
  fi
}

# prints TEXT COMMAND...: whether a command succeeds and its output has the text. silent COMMAND...: whether it prints nothing.
prints() {
  local text=$1 output
  shift
  output=$("$@") || return
  echo "$output"
  [[ "$output" == *"$text"* ]]
}

silent() {
  local output
  output=$("$@") || return
  echo "$output"
  [[ -z "$output" ]]
}

# signed OPTION...: curl with the signature of a request to S3.
signed() {
  curl --silent --fail-with-body --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" --aws-sigv4 aws:amz:us-east-1:s3 \
    --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$@"
}

# files FOLDER: a small tree with names in several scripts, and a file that is uploaded in parts.
files() {
  mkdir -p "$1/folder/deep" "$1/πρώτο"
  head -c 20000000 /dev/urandom > "$1/large.bin"
  head -c 70000 /dev/urandom > "$1/folder/middle.bin"
  : > "$1/empty"
  echo one > "$1/folder/deep/a b+c&d=e%41.txt"
  echo two > "$1/πρώτο/日本語 ñ.txt"
}

# each_size NAME COMMAND...: a step for each sample. The command gets the sample's size, which is also its name in the folder SAMPLES.
each_size() {
  local file
  for file in "$SAMPLES"/*; do
    step "$1, ${file##*/} bytes" "${@:2}" "${file##*/}"
  done
}

# round_trips: stores each sample from a file and from a pipe, and reads them back. The session defines three functions for that:
# upload_folder FOLDER PREFIX, upload_stream KEY, and download_folder PREFIX FOLDER.
round_trips() {
  step 'upload of files of each size' upload_folder "$SAMPLES" sizes/file
  step 'upload of streams of each size' upload_streams
  step 'download of each size' download_folder sizes sizes
  each_size 'from a file' has_sample sizes/file
  each_size 'from a stream' has_sample sizes/stream
}

upload_streams() {
  local file status=0
  for file in "$SAMPLES"/*; do
    upload_stream "sizes/stream/${file##*/}" < <(cat "$file") || status=1
  done
  return "$status"
}

# has_sample FOLDER SIZE
has_sample() {
  cmp "$SAMPLES/$2" "$1/$2"
}

# Java reads none of the variables that name the node's certificate authority.
trust_node_in_java() {
  [[ "$TRANSPORT" != http ]] || return 0
  "$COFFER_JAVA_HOME/bin/keytool" -importcert -noprompt -file "$AWS_CA_BUNDLE" -keystore trust.p12 -storepass changeit
  export JAVA_TOOL_OPTIONS="${JAVA_TOOL_OPTIONS:-} -Djavax.net.ssl.trustStore=$PWD/trust.p12 -Djavax.net.ssl.trustStorePassword=changeit"
}

# directory_bucket NAME: creates a directory bucket on the node, and makes its host names resolve.
directory_bucket() {
  printf '\n127.0.0.1 s3.localhost %s.localhost %s.s3.localhost %s.s3express-zone1-az1.localhost\n' "$1" "$1" "$1" >> "$HOSTS"
  signed --request PUT "$AWS_ENDPOINT_URL/$1" --header 'Content-Type: application/xml' --data '<CreateBucketConfiguration>
    <Location><Type>AvailabilityZone</Type><Name>zone1-az1</Name></Location>
    <Bucket><Type>Directory</Type><DataRedundancy>SingleAvailabilityZone</DataRedundancy></Bucket></CreateBucketConfiguration>'
}

# proxied COMMAND...: runs a command with a strict lab as its HTTPS proxy. All sessions share the lab. It has nodes of its own and
# would be the same on each transport, so it is a part of https alone.
proxied() {
  [[ "$TRANSPORT" == https ]] || return 0
  [[ -d "$LAB" ]] || "$COFFER" lab up --strict --zones 1 --folder "$LAB"
  "$COFFER" lab run --folder "$LAB" --proxy no-faults -- "$@"
}
