## use an Avro file without a registry
start_empty
echo '{"id":3}' | eddy publish loans --value-schema loan.avsc && bytes loans
eddy read loans --value-schema loan.avsc --format json

## use a Protobuf file without a registry
start_empty
echo '{"reason":"late"}' | eddy publish loans --value-schema loan.proto --value-message Fee && bytes loans
eddy read loans --value-schema loan.proto --value-message Fee
eddy read loans --value-format protobuf-raw

## use the schema of schemas.json
start_empty
mkdir .eddy; echo '{"topics":[{"topic":"loans","value":"loan.avsc"}]}' > .eddy/schemas.json
echo '{"id":3}' | eddy publish loans && bytes loans
echo '{"value":{"base64":"CA=="}}' | eddy publish loans
eddy read loans --from 1

## use the subjects of a named registry
start_empty --schema-registry 8081 --schema a=loan.avsc --schema p=loan.proto --schema j=loan.schema.json
registry='--schema-registry http://127.0.0.1:8081'
for subject in a 'p --value-message Loan' j; do echo '{"id":3}' | eddy publish loans --value-schema $subject $registry; done
echo '{"id":3}' | eddy publish loans --value-schema loan.avsc $registry
bytes loans
eddy read loans --format json $registry

## publish with a schema file that the project's registry lacks
start_project
echo '{"id":3}' | eddy publish bare --value-schema loan.avsc && bytes bare

## publish with a schema file that the registry of exec lacks
echo '{"id":3}' | eddy exec --brokers 1 --port 9092 --topic bare:1 -- bash -c 'eddy publish bare --value-schema loan.avsc && bytes bare'

## publish with a schema file that the project's registry has
start_project
echo '{"id":3}' | eddy publish typed --value-schema loan.avsc --no-schema-id && bytes typed
echo '{"id":4}' | eddy publish typed && bytes typed
echo '{"id":5}' | eddy publish typed --value-schema loan.avsc && bytes typed

## read with the project's registry
start_project
echo '{"value":{"base64":"AAAAAAEG"}}' | eddy publish typed
eddy read typed --format json
eddy read loans --format csv
eddy read typed --raw --format json
eddy read typed --format json | eddy publish copy && bytes copy

## register and list schemas
start_empty --schema-registry 8081
registry='--schema-registry http://127.0.0.1:8081'
eddy schema register loans-value loan.avsc $registry --format json
eddy schema list $registry
eddy schema list $registry --format json
eddy schema get loans-value $registry --format json
eddy schema get missing $registry

## check schemas
start_project
registry='--schema-registry http://127.0.0.1:8081'
eddy schema check typed-value loan.avsc $registry --format json
eddy schema check typed-value incompatible.avsc $registry --format json | jq -c '.reasons |= length'
eddy schema register typed-value incompatible.avsc $registry > /dev/null

## migrate an export with a named schema file
start_project
echo '{"type":"record","name":"old.Fee","fields":[{"name":"id","type":"int"}]}' > v1.avsc
echo '{"type":"record","name":"desk.Fee","fields":[{"name":"id","type":"int"},{"name":"days","type":"int","default":7}]}' > v2.avsc
eddy schema register fees-value v1.avsc > /dev/null && echo '{"id":1}' | eddy publish fees --value-format avro
eddy read fees --format json > export.jsonl && eddy schema register fees-value v2.avsc > /dev/null
eddy publish fees export.jsonl --value-schema v2.avsc && bytes fees

## sample a message
mkdir .eddy; echo '{"topics":[{"topic":"loans","value":"loan.avsc"}]}' > .eddy/schemas.json
eddy sample loans | jq -c '.value | map_values(type)'
