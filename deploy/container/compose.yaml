# A cluster of three zones on one machine, S3 over HTTPS on ports 9000 to 9002. In this folder, after the image was built:
#   COFFER_ROOT_ACCESS_KEY_ID=admin COFFER_ROOT_SECRET_ACCESS_KEY=$(openssl rand -hex 20) docker compose up
name: coffer

x-environment: &environment
  COFFER_ROOT_ACCESS_KEY_ID: ${COFFER_ROOT_ACCESS_KEY_ID:?}
  COFFER_ROOT_SECRET_ACCESS_KEY: ${COFFER_ROOT_SECRET_ACCESS_KEY:?}
  COFFER_JOIN_TOKEN: ${COFFER_JOIN_TOKEN:-}
  # Each zone has one node, which would hold the only copy of a directory bucket.
  COFFER_SINGLE_NODE_ZONES: ${COFFER_SINGLE_NODE_ZONES:-false}

x-node: &node
  image: ${COFFER_IMAGE:-coffer}
  read_only: true
  # Native libraries are loaded from there.
  tmpfs: /tmp:exec
  # Each node sizes itself by this limit. The second is equal, so that keys are not swapped out.
  mem_limit: ${COFFER_MEMORY:-2GiB}
  memswap_limit: ${COFFER_MEMORY:-2GiB}
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  stop_grace_period: 1m
  healthcheck: { test: [CMD, ready], interval: 10s, timeout: 5s, start_period: 2m }

services:
  zone1:
    <<: *node
    hostname: zone1
    command: [member, --cluster-host, zone1, --zone, zone1-az1]
    environment: { <<: *environment, FOUNDER: zone1, JOIN_ADDRESS: "zone2:7350" }
    ports: ["127.0.0.1:9000:9000"]
    volumes: ["zone1:/data", "zone1-keys:/keys", "join:/join"]
  zone2:
    <<: *node
    command: [member, --cluster-host, zone2, --zone, zone2-az1]
    environment: { <<: *environment, JOIN_ADDRESS: "zone1:7350" }
    ports: ["127.0.0.1:9001:9000"]
    volumes: ["zone2:/data", "zone2-keys:/keys", "join:/join:ro"]
  zone3:
    <<: *node
    command: [member, --cluster-host, zone3, --zone, zone3-az1]
    environment: { <<: *environment, JOIN_ADDRESS: "zone1:7350" }
    ports: ["127.0.0.1:9002:9000"]
    volumes: ["zone3:/data", "zone3-keys:/keys", "join:/join:ro"]

# "join" has the id of the cluster: while it exists, a node with an empty volume founds no other.
# Those that end in "-keys" have the root key, without which neither the data nor a backup can be read.
volumes: { zone1: , zone2: , zone3: , zone1-keys: , zone2-keys: , zone3-keys: , join:  }
