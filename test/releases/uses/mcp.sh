## MCP lists its tools
mcp
request tools/list '{}' | jq -c '.result.tools | map({(.name): (.inputSchema.properties | map_values(.type))}) | add'

## MCP starts a cluster without a file
mcp
tool cluster '{"action":"start"}'
tool describe '{"checkName":"Overdue_Fees"}'
tool diagnose '{}'

## MCP describes the project's cluster
mcp_project
tool describe '{}' | jq -c '.clients |= type'
tool describe '{"topic":"loans"}' | jq -c '.publishers |= type | .code |= map(select(.at == "seed.kafka:2"))'
tool describe '{"subject":"typed-value"}'

## MCP publishes, reads, waits and traces
mcp_project
tool publish '{"topic":"loans","messages":[{"key":"m-1","value":{"id":1},"headers":{"desk":"north"}},{"value":null}]}'
bytes loans $brokers
tool read '{"topic":"loans","from":"earliest","limit":2}'
tool wait_for '{"topic":"loans","filter":"value.id == 1"}'
tool trace '{"value":"m-1"}'

## MCP uses a schema
mcp_project
tool publish '{"topic":"typed","messages":[{"value":{"id":3}}],"valueSchema":"typed-value"}'
bytes typed $brokers
tool read '{"topic":"typed"}'

## MCP reads a long field and binary data
start_empty; echo bootstrap.servers=127.0.0.1:9092 > local.properties; mcp --cluster local=local.properties
jq -nc '{id: 1, review: ("long " * 1000)}' | eddy publish reviews
tool read '{"cluster":"local","topic":"reviews","limit":1}' | jq -c '.untrustedMessages[].value | [type, .id?, (.review? | .[:9], length < 5000)]'
echo '{"value":{"base64":"AP8K"}}' | eddy publish covers
tool read '{"cluster":"local","topic":"covers"}' | jq -c '.untrustedMessages[].value'

## MCP writes to another cluster only with permission
start_empty; echo bootstrap.servers=127.0.0.1:9092 > local.properties
mcp --cluster closed=local.properties --cluster open=local.properties --allow-writes open
tool publish '{"cluster":"closed","topic":"loans","messages":[{"value":"rejected"}]}'
tool publish '{"cluster":"open","topic":"loans","messages":[{"value":"accepted"}]}'
bytes loans

## MCP runs a file, resets its cluster and injects a fault
mcp_project
tool run '{"path":"check.kafka"}'
tool cluster '{"action":"reset"}' > /dev/null && bytes loans $brokers
tool fault '{"command":"fault Produce TOPIC_AUTHORIZATION_FAILED"}'

## MCP applies the cluster file to its own cluster
mcp_project
tool cluster '{"action":"apply"}'

## MCP resets while the user's stored cluster runs
start_project --data-dir data; echo precious | eddy publish loans
mcp; tool cluster '{"action":"start"}' > /dev/null
tool cluster '{"action":"reset"}' > /dev/null; echo "reset: $?"; bytes loans | grep -o precious

## MCP resets a group
start_project; mcp; tool cluster '{"action":"start"}' > /dev/null
tool group '{"action":"reset","group":"desk","topic":"loans","to":"latest"}'
eddy groups

## MCP searches a topic
start_filled; echo bootstrap.servers=127.0.0.1:9092 > local.properties; mcp --cluster local=local.properties
tool read '{"cluster":"local","topic":"loans","from":"earliest","search":"m-1"}' | jq -c '.untrustedMessages[].key'
