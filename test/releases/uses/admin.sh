## list topics
start_filled --topic fees:2
eddy topics
eddy topics --format json

## create and describe a topic
start_empty
eddy topic create fees --partitions 2 --set cleanup.policy=compact --format json
eddy topic create fees
eddy topic describe fees --format json | jq -c '.id |= type'
eddy topic describe missing

## alter a topic
start_filled
eddy topic alter loans --partitions 2 > /dev/null
eddy topic alter loans --partitions 2 --yes --format json
eddy topic alter loans --set max.message.bytes=2000 --format json
eddy topic alter loans --set segment.ms=3600000 --unset max.message.bytes --format json

## purge a topic
start_filled
eddy topic purge loans > /dev/null
eddy topic purge loans --yes --format json
eddy topics

## delete a topic
start_project
eddy topic delete loans > /dev/null
eddy topic delete loans --yes --format json
eddy topics

## reset and list the offsets of a group
start_filled
eddy group reset desk --topic loans --to 1 --yes --format json
eddy groups
eddy groups desk --format json
eddy groups missing

## list a group that stopped without a commit
start_filled
consume -X enable.auto.offset.store=false loans
eddy wait desk --timeout 1m && kill $! && wait $!
eddy groups

## describe and delete a group
start_filled
eddy group reset desk --topic loans --to 99 --yes --format json
eddy group describe desk --format json
eddy group delete desk --yes --format json
eddy group describe desk

## skip a message
start_filled
eddy group reset desk --topic loans --to earliest --yes > /dev/null
eddy group reset desk --topic loans --shift 1 --yes --format json
eddy group delete desk --topic loans --yes --format json

## reset a group in all its topics
start_filled --topic fees:2 && seq 7 | eddy publish fees --partition 0
eddy group reset desk --all-topics --to earliest --yes
eddy group reset desk --topic loans --to 1 --yes && eddy group reset desk --topic fees --partition 0 --to 2 --yes
eddy group reset desk --all-topics --to latest --yes --format json
eddy group reset desk --all-topics --to earliest --yes
eddy group reset desk --all-topics --to 1 --yes

## wait for a group
start_filled
eddy wait desk --timeout 1s > /dev/null
consume loans
eddy wait desk --caught-up --timeout 1m > /dev/null
eddy groups desk --format json | jq -c '{state, committed, lag}'

## diagnose a cluster without mistakes
start_filled
eddy doctor --format json

## inject faults and show the status
start_empty
eddy fault Produce TOPIC_AUTHORIZATION_FAILED > /dev/null
eddy status --format json | jq -c '.memory |= map_values(type)'
echo rejected | eddy publish loans
eddy fault heal > /dev/null
echo accepted | eddy publish loans && bytes loans

## reset a stored cluster
start_project --data-dir data
eddy reset > /dev/null
eddy reset --yes > /dev/null
bytes loans

## serve the dashboard
start_empty
mkfifo link; eddy ui --no-open --port 8080 > link &
grep -m 1 -o 'http://[^/]*' link

## list a group with a commit in one of two partitions
start_empty --topic two:2 && echo x | kcat -P -b 127.0.0.1:9092 -m 60 -t two -p 1
eddy group reset desk --topic two --partition 0 --to latest --yes > /dev/null
eddy groups desk --format json | jq -s 'all(.["end"] != null)'
eddy groups desk --format json | jq -c '{partition, "end": .["end"], lag}'
