/**
 * Finds the topics that a script passes to programs other than Kafka's command-line tools. Such commands do
 * not mention Kafka, so the caller must first check that the script is related to Kafka.
 */
import type { NameOccurrence } from '../recogniserResult.ts';
import { mentionsOtherBroker } from './brokerKeywords.ts';
import { findNamesInVariable, isCommandOrFile } from './environment.ts';
import { findNamesInWord, findOptionValues, isMessageFunction } from './kafkaCommands.ts';
import { toOccurrence } from './names.ts';
import { parseCommands, type ShellCommand, ShellVariables, splitWord } from './shellWords.ts';
import { isTopicKey } from './topicKeys.ts';

/**
 * Programs whose arguments are not Kafka topics. They either search or print their arguments, or use "topic"
 * for something else, such as a repository topic or a chat topic.
 */
const unrelatedProgram =
  /^(?:[ef]?grep|rg|awk|man|test|\[\[?|case|getopts?|gh|glab|git|gerrit|ntfy|ros2?|throw|die|fail|Write-\w+)$|:$/;
const maxNesting = 3;

/** @param outerVariables the variables that are defined outside the script */
export function findApplicationTopics(
  text: string,
  outerVariables?: ShellVariables,
  start = 0,
  depth = 0,
): readonly NameOccurrence[] {
  if (!/topic/i.test(text)) return [];
  const variables = new ShellVariables(outerVariables);
  const argumentTopics = parseCommands(text, variables, start).flatMap((command) => {
    // A line that starts with an option is a `case` pattern or a line of a help text.
    if (command[0]?.[0]?.text.startsWith('-') === true || !isApplication(command)) return [];
    const scripts = command.filter(
      (_, index) => depth < maxNesting && /^-l?c$/.test(command[index - 1]?.[0]?.text ?? ''),
    );
    return [
      ...findOptionTopics(command),
      ...findSedTopics(command, variables),
      ...scripts.flatMap(([script]) =>
        script === undefined ? [] : findApplicationTopics(script.text, variables, script.start, depth + 1),
      ),
    ];
  });
  return [...argumentTopics, ...findVariableTopics(variables), ...findPowerShellTopics(text, start)];
}

/**
 * Returns the values of variables whose name indicates a topic, even if no command uses them:
 * `topics=(orders:3 payments:6)`.
 */
function findVariableTopics(variables: ShellVariables): readonly NameOccurrence[] {
  return variables
    .ownEntries()
    .flatMap(([name, values]) =>
      isTopicKey(name)
        ? values.flatMap(({ text, start, isUnknown }) =>
            isUnknown || !isList(name, text)
              ? []
              : splitWord({ text, start, isUnknown }).flatMap((word) =>
                  findNamesInVariable(
                    name,
                    { value: word.text.replace(/[:|]\d.*/s, ''), start: word.start },
                    true,
                  ),
                ),
          )
        : [],
    );
}

/**
 * Returns true if the value is a single word or a list of names. Returns false for a sentence or a command.
 */
function isList(name: string, value: string): boolean {
  return !/\s/.test(value) || (/topics$|list$/i.test(name) && !isCommandOrFile(value));
}

/**
 * Finds the names in `$topic = "orders"`, `$topics = @("orders", "payments")` and
 * `$topics = @(@{ Name = "orders"; Policy = "compact" })`.
 */
function findPowerShellTopics(text: string, start: number): readonly NameOccurrence[] {
  const assignment = /^[ \t]*(?:\[[\w[\]]{1,20}\] ?)?\$(?:env:)?(\w+)[ \t]*=[ \t]*(@?\([^()]*\)|["'].*)/gm;
  return [...text.matchAll(assignment)].flatMap(({ 0: matchedText, 1: name = '', 2: list = '', index }) => {
    const itemPattern = list.includes('@{')
      ? /\b(?:name|topic)["']? *= *["']([^"'\s]+)(?=["'])/gi
      : /(?:^|[(,\n])[ \t]*["']([^"'\s]+)(?=["'][ \t]*(?:[,)#\r\n]|$))/g;
    const listStart = start + index + matchedText.length - list.length;
    return [...list.matchAll(itemPattern)].flatMap(({ 0: match, 1: value = '', index: itemOffset }) =>
      isTopicKey(name)
        ? findNamesInVariable(
            name,
            { value, start: listStart + itemOffset + match.length - value.length },
            true,
          )
        : [],
    );
  });
}

/**
 * Finds the names in `--topic orders`, `--input-topic=orders`, Go's `-topic orders` and PowerShell's
 * `-Topic "orders"`.
 */
export function findOptionTopics(command: ShellCommand): readonly NameOccurrence[] {
  const isTopicOption = (option: string) =>
    /^--?[A-Za-z]/.test(option) &&
    isTopicKey(option) &&
    !mentionsOtherBroker(option) &&
    !switchOption.test(option);
  return findOptionValues(command, { test: isTopicOption })
    .flat()
    .filter(({ text }) => !text.startsWith('-'))
    .flatMap(findNamesInWord);
}

/** Options that take no value, or whose value is not a topic name. */
const switchOption =
  /^--?(?:list|all|no|skip|with|show|check|keep|reset|clean|describe|init|num|max|exclude)(?![a-z])/i;

function isApplication(command: ShellCommand): boolean {
  const program = command.find(([word]) => !/^(?:if|then|else|elif|do|while|!|\{)$/.test(word?.text ?? ''));
  const name = program?.[0]?.text ?? '';
  return !unrelatedProgram.test(name) && !isMessageFunction(name);
}

/**
 * A marker for a topic in a template: `<TOPIC>`, `__TOPIC_NAME__`, `{{topic}}`, `\${KAFKA_TOPIC}`,
 * `TOPIC_PLACEHOLDER`.
 */
const templateMarker = /^(?:[\\$]*[<{%@_]+ ?(\w+?) ?[\\>}%@_]+|([A-Z_]+))$/;

/** Finds the topics that `sed "s/<TOPIC>/orders/"` inserts into a template. */
function findSedTopics(command: ShellCommand, variables: ShellVariables): readonly NameOccurrence[] {
  if (!command.some(([word]) => word?.text === 'sed')) return [];
  return command.flatMap(([word]) =>
    [...(word?.text ?? '').matchAll(/(?:^|;) ?s([/|#~])([^/|#~]{1,80})\1([^/|#~]{1,250})\1/g)].flatMap(
      ({ 0: matchedText, 2: pattern = '', 3: value = '', index }) => {
        const [, enclosed, bare] = templateMarker.exec(pattern) ?? [];
        const key = (enclosed ?? bare ?? '').replace(/_?PLACEHOLDER_?/i, '');
        if (!isTopicKey(key) || mentionsOtherBroker(key)) return [];
        const variable = /^\$\{?(\w+)\}?$/.exec(value)?.[1];
        const start = (word?.start ?? 0) + index + matchedText.length - 1 - value.length;
        return variable === undefined
          ? toOccurrence({ value, start })
          : variables.get(variable).flatMap(findNamesInWord);
      },
    ),
  );
}
