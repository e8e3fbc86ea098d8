# The whole output of each command and MCP tool. test/unit/recordings.test.ts checks that none is missing.

## output of topic
start_filled
eddy topic create fees --partitions 2 --set cleanup.policy=compact
eddy topic alter fees --partitions 3 --set max.message.bytes=2000 --yes
eddy topic describe fees
eddy topic describe loans
eddy topic describe loans --format json | mask_fields id
eddy topic purge loans --yes
eddy topic delete fees --yes

## output of group, groups and MCP for a stopped group
start_empty --topic fees:2 && seq 7 | eddy publish fees --partition 0 && seq 11 | eddy publish fees --partition 1
eddy group reset desk --topic fees --to 2 --yes
eddy group describe desk
eddy group describe desk --format json
eddy groups
eddy groups --format json
mcp_join
tool describe '{"group":"desk"}' | mask_fields oldestAgeMs
tool group '{"action":"reset","group":"desk","topic":"fees","shift":1}'
tool group '{"action":"reset","group":"desk","topic":"loans","to":"earliest"}'
tool group '{"action":"delete","group":"desk","topic":"loans"}'
eddy group reset audit --topic fees --to latest --yes
eddy group delete audit --topic fees --yes
eddy group delete desk --yes

## output of group, groups, wait, status, read, trace and MCP for a running group
start_filled && consume loans
eddy wait desk --caught-up --timeout 1m
eddy group describe desk
eddy group describe desk --format json
eddy groups
eddy groups --format json
wait_for_processes
eddy status --clients | mask_text '\t\K\d+' '/\S*(?=/kcat)'
eddy status --clients --format json | mask_fields version connections pid program
eddy read loans --max 1 --deliveries
eddy read loans --max 1 --deliveries --format json
eddy trace m-2 --key --deliveries
eddy trace m-2 --key --deliveries --format json
mcp_join
tool wait_for '{"group":"desk","until":"lag0"}'
tool describe '{"group":"desk"}'
tool describe '{"topic":"loans"}' | jq -c '.code |= sort_by(.at) | .publishers[].reads |= .[:0]' | mask_fields source
tool describe '{}' | jq -c '.clients |= map(select(.clientId == "rdkafka"))'
tool read '{"topic":"loans","from":"earliest","limit":1,"deliveries":true}'
tool trace '{"value":"m-2","deliveries":true}'

## output of read, trace and publish for each kind of value
start_values
eddy read mixed
eddy read mixed --format json
eddy read mixed --format csv
eddy read mixed --raw --format json
eddy read 'only-*'
eddy read 'only-*' --format json
eddy read 'only-*' --value-format auto
eddy read 'only-*' --value-format auto --format json
eddy trace m-1 --key --topic mixed
eddy trace m-1 --key --topic mixed --format json
eddy trace m-1 --key --topic 'only-*'
eddy trace m-1 --key --topic 'only-*' --format json
eddy read mixed --format json | eddy publish copy && bytes copy

## output of MCP for each kind of value
start_values && mcp_join
tool read '{"topic":"mixed","from":"earliest"}'
for kind in $kinds; do tool read '{"topic":"only-'$kind'"}'; done
for kind in $kinds; do tool wait_for '{"topic":"only-'$kind'","from":"earliest"}'; done
tool trace '{"value":"m-1","topics":["mixed"]}'
tool trace '{"value":"m-1","topics":["only-*"]}'
tool read '{"topic":"mixed","partition":0,"part":{"offset":1}}'
tool publish "$(tool read '{"topic":"mixed","from":"earliest"}' | jq -c '{topic: "loans", messages: .untrustedMessages}')"
bytes loans

## output of doctor and MCP for a finding
start_empty --schema-registry 8081 --schema loan=loan.avsc --topic Overdue_Fees:1 && mcp_join
printf '\0\0\0\0\x07%s\n' a b c | kcat -P -b 127.0.0.1:9092 -m 60 -t Overdue_Fees
tool diagnose '{"waitSeconds":50}'
eddy doctor | mask_text '^  Fix: \K.*' '^  \K(?!At: ).*'
eddy doctor --format json

## output of schema
start_project
eddy schema register fees-value loan.proto
eddy schema register fees-value loan.proto
eddy schema list
eddy schema get typed-value
eddy schema get fees-value
eddy schema check typed-value loan.avsc
eddy schema check typed-value incompatible.avsc | mask_text '^  \K.*'

## output of fault and status
start --no-file --schema-registry 8081
eddy fault stop 3
eddy fault start 3
eddy fault isolate 3
eddy fault slow 2 5
eddy fault registry
eddy fault 1 Produce NOT_ENOUGH_REPLICAS 3 topic=loans
eddy status | mask_text '(log|resident|limit|held)=\K\d+'
eddy fault heal
eddy fault kill 3

## output of init, apply and run
start_empty --schema-registry 8081
eddy apply --file project.json --yes --seed --schema-registry http://127.0.0.1:8081
sed -i s/1s/60s/ fresh.kafka
eddy run fresh.kafka --bootstrap-servers 127.0.0.1:9092 | mask_text '[\d.]+(?=s\)$)' '^ {6}\K[A-Z].*'
eddy run check.kafka --bootstrap-servers 127.0.0.1:9092 | mask_text '[\d.]+(?=s\)$)' '^ {6}\K[A-Z].*'
cd compose
eddy init | mask_text '^  ! \w+: \K.*'

## output of status, reset, sample, ui, fault and MCP for a project
start_project && mcp_join
eddy status --format json | mask_fields '\w+Bytes'
eddy reset --yes
tool cluster '{"action":"status"}'
tool cluster '{"action":"reset","allowDeletion":true}'
eddy sample loans --type seed
mkfifo link; eddy ui --no-open --port 8080 > link &
head -n 1 link | mask_text 'token=\K[\w-]+'
eddy fault advance 1s

## output of lint, token and completion
eddy lint app --all | mask_text 'warning: \K.*(?= \[)'
eddy token --user anna --secret test | mask_text '\.\K[\w-]+'
eddy completion --format json | jq -c 'select(.command == "completion")' | mask_fields summary
for shell in bash zsh fish powershell; do eddy completion $shell | grep -E -- "^comp|^Register|'completion --format'"; done
