# shellcheck shell=bash disable=SC2154
# The variables and the topics that bench/wrk/requests.lua needs. Sourced after common.sh.

text=$(printf 'x%.0s' {1..180})
export WRK_SCRIPTS=$home/bench/wrk RECORDS=600000 KEYS=10000 BODY="{\"text\":\"$text\"}"

# The credentials for a secured node.
curl_options=()

# The records that are read come from bulk uploads, and so lie in large batches.
fill_topic() { # URL, the ids of its replicas, topic, records, its cleanup.policy, more of the query
  local curl=(curl -fsS -o /dev/null "${curl_options[@]}")
  "${curl[@]}" --retry 10 --retry-all-errors -H 'Content-Type: application/json' "$1/v3/clusters/local/topics" \
    -d "{\"topic_name\":\"$3\",\"replicas_assignments\":{\"0\":[$2]},\"configs\":[{\"name\":\"cleanup.policy\",\"value\":\"$5\"}]}"
  seq "$4" | sed "s/.*/{\"id\":&,\"text\":\"$text\"}/" |
    "${curl[@]}" -X POST -T - -H 'Content-Type: application/x-ndjson' "$1/topics/$3/records?results=end${6:-}"
}

fill_topics() { # URL, the ids of their replicas, the leader's first
  fill_topic "$1" "$2" events 1 delete
  fill_topic "$1" "$2" jobs "$RECORDS" delete
  fill_topic "$1" "$2" settings "$KEYS" compact '&key_from=/id'
  # A node's first queue can take longer than a round, and the queues of later rounds would pile up behind it.
  curl -fsS -o /dev/null "${curl_options[@]}" --retry 10 --retry-all-errors -X POST "$1/topics/jobs/queues/first/receive?limit=1&wait=20s"
}
