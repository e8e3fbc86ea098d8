/** Finds the topic arguments of Kafka's own scripts, kcat, rpk, kaf, kafkactl and the Confluent CLI. */
import { equalsAny } from '../patterns.ts';
import type { NameOccurrence } from '../recogniserResult.ts';
import { parseNames } from './names.ts';
import { findFunctionTopicArguments, parseCommandSubstitutions } from './shellFunctions.ts';
import {
  parseCommands,
  type ShellCommand,
  ShellVariables,
  type ShellWord,
  splitWord,
  type WordValues,
} from './shellWords.ts';

interface KafkaTool {
  /** The program's name, without its folder. */
  readonly program: RegExp;
  readonly topics: (words: ShellCommand) => readonly WordValues[];
}

const tools: readonly KafkaTool[] = [
  {
    program: /^kafka-(?!configs)[a-z-]+(?:\.sh|\.bat)?$/,
    topics: (words) => [
      ...findOptionValues(words, /^--(?:topic|topics|input-topics?|output-topics?|intermediate-topics)$/),
    ],
  },
  {
    program: /^kafka-configs(?:\.sh|\.bat)?$/,
    topics: (words) => [
      ...findOptionValues(words, /^--topic$/),
      ...(findOptionValues(words, /^--entity-type$/).some(([type]) => type?.text === 'topics')
        ? findOptionValues(words, /^--entity-name$/)
        : []),
    ],
  },
  { program: /^(?:kcat|kafkacat)$/, topics: findKcatTopics },
  {
    program: /^rpk$/,
    topics: (words) =>
      findArgumentsAfter(
        words,
        /^topic$/,
        /^(?:create|produce|consume|describe|delete|alter-config|add-partitions|trim-prefix)$/,
      ),
  },
  {
    program: /^kaf$/,
    topics: (words) => [
      ...findArgumentsAfter(words, /^topics?$/, /^(?:create|describe|delete|add-config|lag)$/).slice(0, 1),
      ...findArgumentsAfter(words, /^(?:produce|consume)$/).slice(0, 1),
    ],
  },
  {
    program: /^kafkactl$/,
    topics: (words) => [
      ...findArgumentsAfter(words, /^(?:create|describe|delete|alter|clone)$/, /^topic$/).slice(0, 1),
      ...findArgumentsAfter(words, /^(?:produce|consume)$/).slice(0, 1),
    ],
  },
  {
    program: /^confluent$/,
    topics: (words) =>
      findArgumentsAfter(words, /^topic$/, /^(?:create|produce|consume|describe|delete|update)$/).slice(0, 1),
  },
  {
    program: /^aws$/,
    topics: (words) => (words[0]?.[0]?.text === 'kafka' ? findOptionValues(words, /^--topic-name$/) : []),
  },
  { program: /^curl$/, topics: findRestProxyTopics },
  { program: /^kaskade$|^plumber$|^zoe$/, topics: (words) => findOptionValues(words, /^--topics?$/) },
];

/**
 * Returns the names in a script that starts at the offset `start`. `outerVariables` are defined outside the
 * script.
 */
export function findShellTopics(
  text: string,
  outerVariables?: ShellVariables,
  start = 0,
  depth = 0,
): readonly NameOccurrence[] {
  const variables = new ShellVariables(outerVariables);
  const commands = [
    ...parseCommands(text, variables, start),
    ...parseCommandSubstitutions(text, variables, start),
  ];
  const functionArguments = findFunctionTopicArguments(text, commands, variables, findTopicArguments);
  return [
    ...commands.flatMap((command) => findCommandTopics(command, variables, depth)),
    ...functionArguments.flatMap((words) => words.flatMap(findNamesInWord)),
  ];
}

/** Returns the names in one command, even if another program runs it, as in `docker exec …`. */
export function findCommandTopics(
  command: ShellCommand,
  variables?: ShellVariables,
  depth = 0,
): readonly NameOccurrence[] {
  if (!executesTool(command)) return [];
  // A quoted argument may be a script for another shell.
  const scripts =
    depth > 3
      ? []
      : command.flatMap((words) => words.filter(({ text }) => /\s/.test(text) && mentionsKafkaTool(text)));
  return [
    ...findTopicArguments(command).flatMap((words) => words.flatMap(findNamesInWord)),
    ...scripts.flatMap((script) =>
      findShellTopics(withoutEscapedQuotes(script.text), variables, script.start, depth + 1),
    ),
  ];
}

/** Replaces `\"orders\"` with `"orders"`, and pads it with spaces so that the offsets do not change. */
function withoutEscapedQuotes(script: string): string {
  return script.replace(/(?<=\s)\\"([^"\\]*)\\"/g, ' "$1" ');
}

/** Shell keywords and prefixes that can precede a command. */
const keyword = /^(?:if|then|else|elif|do|while|until|time|[!{([@&-]+)$/;
/**
 * Programs that run other programs. If a command starts with any other word that consists only of letters, it
 * is treated as a sentence or a search command that only mentions a Kafka tool.
 */
const launcher = equalsAny({
  privileges: /sudo|doas|su|gosu/,
  wrappers: /env|exec|eval|command|nohup|nice|timeout|watch|xargs/,
  scripts: /retry|run|call|start|cmd|kafka/,
  shells: /bash|sh|zsh|ksh|ash|dash|ssh/,
  containers: /docker|podman|nerdctl|kubectl|oc|k|minikube/,
  cloud: /vagrant|gcloud|aws|heroku|fly/,
  others: /npx|curl/,
});
/** Functions that print a message: `log_info "kafka-topics is missing"`. */
const messageFunction =
  /(?:^|[_-])(?:echo|print\w*|log|logger|info|warn\w*|err\w*|msg|say|usage|help|title|status)(?:$|[_-])/i;

/** Returns false if a command only mentions a tool: `echo "use kcat -t orders"`, `apt-get install kcat`. */
function executesTool(command: ShellCommand): boolean {
  const first = command.find((words) => !keyword.test(words[0]?.text ?? ''));
  return (first ?? []).some((word) => {
    if (findTool(word) !== undefined || /\s/.test(word.text)) return true;
    return /^[a-z]+$/i.test(word.text)
      ? launcher.test(word.text)
      : !messageFunction.test(word.text) && !installer.test(word.text);
  });
}

export function isMessageFunction(name: string): boolean {
  return messageFunction.test(name);
}

const installer = /^(?:apt-get|Write-\w+)$/;

/** Returns the words of a command that are topics. */
function findTopicArguments(words: ShellCommand): readonly WordValues[] {
  // The program may be a variable that holds the start of a command: `$KAFKA_TOPICS --create`.
  const programIndex = words.findIndex(([word]) => !keyword.test(word?.text ?? ''));
  const command = words.flatMap((values, index) =>
    index === programIndex && values[0] !== undefined && /\s/.test(values[0].text)
      ? splitWord(values[0]).map((word) => [word])
      : [values],
  );
  const toolIndex = command.findIndex((words) => words.some((word) => findTool(word) !== undefined));
  // `$(RPK)` may expand to a whole command that ends with the tool.
  const tool = command[toolIndex]?.map(findTool).find((candidate) => candidate !== undefined);
  return tool === undefined ? [] : tool.topics(command.slice(toolIndex + 1));
}

/** A cheap prefilter. If it returns false, the text contains no Kafka command. */
export function mentionsKafkaTool(text: string): boolean {
  return /kafka-[a-z-]+|\bkcat\b|kafkacat|\brpk\b|\bkaf\b|kafkactl|\bconfluent\b|vnd\.kafka|\/v3\/clusters\/|\baws kafka\b/.test(
    text,
  );
}

function findTool(word: ShellWord | undefined): KafkaTool | undefined {
  const program = word?.text.split(/[/\\]/).at(-1) ?? '';
  return tools.find((tool) => tool.program.test(program));
}

/** Parses `orders`, `orders:0,1` and lists of them. */
export function findNamesInWord(word: ShellWord): readonly NameOccurrence[] {
  if (word.isUnknown) return [];
  const withoutPartitions = word.text.replace(/:[\d,-]*$/, '');
  return parseNames({ value: withoutPartitions, start: word.start });
}

/** Returns the values of an option, as in `--topic orders` and `--topic=orders`. */
export function findOptionValues(words: ShellCommand, option: Pick<RegExp, 'test'>): readonly WordValues[] {
  return words.flatMap(([word], index) => {
    const text = word?.text ?? '';
    const [name = '', value] = text.split(/=(.*)/s);
    if (!option.test(name) || word === undefined) return [];
    if (value === undefined) return words.slice(index + 1, index + 2);
    return [
      [
        {
          text: value,
          start: word.start + name.length + 1,
          isUnknown: word.isUnknown || value.includes('$'),
        },
      ],
    ];
  });
}

/** Returns the positional arguments after a sequence of subcommands, without options and their values. */
function findArgumentsAfter(words: ShellCommand, ...subcommands: readonly RegExp[]): readonly WordValues[] {
  let position = 0;
  for (const subcommand of subcommands) {
    const matchIndex = words.findIndex(
      ([word], index) => index >= position && subcommand.test(word?.text ?? ''),
    );
    if (matchIndex === -1) return [];
    position = matchIndex + 1;
  }
  const positionalArguments: WordValues[] = [];
  for (let index = position; index < words.length; index += 1) {
    const text = words[index]?.[0]?.text ?? '';
    if (/^[<>]/.test(text)) break;
    // Skip the word after an option, because it is the option's value. This does not apply to
    // `--option=value` or to options without a value.
    if (text.startsWith('-'))
      index +=
        text.includes('=') || /^--?(?:if-not-exists|f|v|q|d|D|regex|quiet|help|verbose)$/.test(text) ? 0 : 1;
    else positionalArguments.push(words[index] ?? []);
  }
  return positionalArguments;
}

/**
 * Finds the topics in URLs of Confluent's REST proxy: `/topics/orders` with its content type, or
 * `/v3/clusters/…/topics/orders/records`.
 */
function findRestProxyTopics(words: ShellCommand): readonly WordValues[] {
  const isRestProxyCall = words.some(([word]) =>
    /application\/vnd\.kafka|\/v3\/clusters\//.test(word?.text ?? ''),
  );
  return !isRestProxyCall
    ? []
    : words.flatMap(([word]) => {
        const [url = '', topic] = /^\S+\/topics\/([\w.-]+)/.exec(word?.text ?? '') ?? [];
        if (word === undefined || topic === undefined) return [];
        const start = word.start + url.length - topic.length;
        return [[{ text: topic, start, isUnknown: false }]];
      });
}

/** Finds the topics in `-t orders`, `-torders` and `-G group orders payments`. */
function findKcatTopics(words: ShellCommand): readonly WordValues[] {
  return words.flatMap(([word], index) => {
    const text = word?.text ?? '';
    if (text === '-t') return words.slice(index + 1, index + 2);
    if (/^-[A-Z]*t./.test(text) && word !== undefined) {
      const value = text.replace(/^-[A-Z]*t/, '');
      return [[{ ...word, text: value, start: word.start + text.length - value.length }]];
    }
    if (text !== '-G') return [];
    let end = index + 2;
    while (end < words.length && words[end]?.[0]?.text.startsWith('-') === false) end += 1;
    return words.slice(index + 2, end);
  });
}
