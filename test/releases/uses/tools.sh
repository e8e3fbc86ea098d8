## lint as text
eddy lint app | grep -o '^app[^ ]*'
eddy lint app --fail-on error > /dev/null
eddy lint missing

## lint as JSON
eddy lint app --all --format json | jq -c .

## lint as SARIF
eddy lint app --format sarif | jq -c '.version, (.runs[].results[] | {ruleId, level, locations})'

## export the topics of the code
eddy lint app --format mermaid
eddy lint app --format asyncapi | grep address

## lint many bad names
printf 'producer.send("%s")\n' art biology comics drama essays fantasy geography history idioms jazz \
  knitting law music novels opera poetry quizzes religion science travel weather >> app/desk.py
eddy lint app --fail-on warning > /dev/null
eddy lint app > /dev/null
mkdir .eddy; echo '{}' > .eddy/naming.json; eddy lint . > /dev/null

## create a token
eddy token --user anna --secret test --audience kafka --claim floor=2 --lifetime 60 > token
jq -Rc 'split(".")[:2] | map(@base64d | fromjson) | add | .exp = ((.exp - .iat) / 60 | round) | del(.iat)' token

## complete a command
source <(eddy completion bash) && complete -p eddy > /dev/null
eddy completion unknown

## print the version and reject unknown arguments
eddy --version | sed -E 's/[0-9]+/N/g'
eddy read --help > /dev/null
eddy unknown
eddy topics --unknown

## list and select the types of a sample
eddy sample loans --list
eddy sample loans --type missing

## correct the arrows of the code
mkdir .eddy; echo '{"services":{"app":{"publishes":["reminders"]}},"ignore":{"topics":["Overdue_Fees"]}}' > .eddy/services.json
eddy lint . --format mermaid

## rename a topic in the code
cd app; echo .env > .gitignore; echo 'FEES_TOPIC=Overdue_Fees' > .env
eddy rename Overdue_Fees library.fee.event.charged.v1
eddy rename Overdue_Fees library.fee.event.charged.v1 --yes
cat *.py .env
eddy rename --all

## suggest names for a service word
eddy lint app --service campus --format json | jq -c '[.names[].suggestion]'
