/**
 * Lists the commands that a container would run, by reading its command line and mounted scripts. Nothing is
 * executed. `for` loops and functions are expanded. All branches of an undecided condition are listed.
 */
import { join, posix } from 'node:path';
import type { LocalizableText } from '../../../base/localizer.ts';
import { findBrokerImage, unknownImage } from './brokerImages.ts';
import type { ComposeService } from './composeService.ts';
import { createLimitError, parseScript, type ShellBlock } from './parseScript.ts';
import { ComposeError, type ImportNotes, type ProjectFolder } from './projectFolder.ts';
import { predictSuccess } from './shellConditions.ts';
import {
  createShellScope,
  isConditionalScope,
  type Outcome,
  ShellFlow,
  type ShellScope,
  undecidedOutcome,
} from './shellFlow.ts';
import { expandWord, type ShellVariables, type Statement } from './shellStatements.ts';
import { unknownText } from './variables.ts';

/** `isConditional` is true if the command depends on an undecided condition. */
export type Command = readonly string[] & { readonly isConditional?: boolean };

const maxDepth = 80;
/** The variables that a shell or a Kafka image sets itself. */
const imageVariable = /^(?:\w*(?:HOME|PATH|VERSION)|BASH\w*|HOSTNAME|LANG|PWD|UID|USER)$/;
const assignment = /^(\w+)(\+?)=(.*)/s;

/** The number of characters that may still be read and expanded. All services of a project share it. */
export interface ScriptBudget {
  remaining: number;
}

export const createScriptBudget = (): ScriptBudget => ({ remaining: 4 * 1024 * 1024 });

export function listCommands(
  service: ComposeService,
  project: ProjectFolder,
  notes: ImportNotes,
  budget: ScriptBudget,
): { readonly commands: readonly Command[]; readonly followedScripts: ReadonlySet<string> } {
  const reader = new ScriptReader(service, project, notes, budget);
  const variables = new Map([...service.environment].map(([name, value]) => [name, [value]]));
  const main = [...(service.entrypoint ?? []), ...(service.command ?? [])];
  try {
    for (const command of [main, ...service.hooks]) reader.readCommand(command, variables);
  } catch (error) {
    if (!(error instanceof ComposeError)) throw error;
    notes.add(describeLongScript(service));
    reader.commands.push([unknownText]);
    reader.followedScripts.clear();
  }
  return reader;
}

export function describeLongScript({ name }: ComposeService): LocalizableText {
  return (l10n) =>
    l10n.t('{0}: its script is too long or too deeply nested, and was read only in part.', name);
}

/**
 * Returns the host path of a file in a container. The `PATH` and working folder of the image are not known.
 */
export function findMountedFile({ mounts }: ComposeService, path: string): string | undefined {
  const name = posix.normalize(path);
  let folder: string | undefined;
  for (const [target, source] of mounts) {
    if (target === name || (!name.startsWith('/') && target.endsWith(`/${name}`))) return source;
    // The innermost mount hides the others.
    if (name.startsWith(`${target}/`) && target.length >= (folder?.length ?? 0)) folder = target;
  }
  return folder === undefined ? undefined : join(mounts.get(folder) ?? '', name.slice(folder.length));
}

class ScriptReader {
  readonly commands: Command[] = [];
  readonly followedScripts = new Set<string>();
  readonly functions = new Map<string, ShellBlock>();
  readonly #flow: ShellFlow = new ShellFlow(this);
  readonly #service: ComposeService;
  readonly #project: ProjectFolder;
  readonly #notes: ImportNotes;
  readonly #budget: ScriptBudget;
  /** True if the image or a file can set any variable. An env file can differ between machines. */
  #hasUnknownVariables: boolean;
  /** True if the script has set variables from a command's output, which can override its defaults. */
  #hasLoadedVariables = false;

  constructor(service: ComposeService, project: ProjectFolder, notes: ImportNotes, budget: ScriptBudget) {
    this.#budget = budget;
    this.#service = service;
    this.#project = project;
    this.#notes = notes;
    const { image, build, attributeNames } = service;
    this.#hasUnknownVariables =
      build !== undefined || attributeNames.has('env_file') || findBrokerImage(image) === unknownImage;
  }

  readCommand(command: Command, variables: ShellVariables, parent?: ShellScope): Outcome {
    const [program, ...args] = command;
    if (program === undefined) return { success: variables };
    const scope = createShellScope(parent);
    this.spend(command.length, scope.depth);
    const read = (block: ShellBlock, scriptArguments: Command) =>
      this.#flow.readBody(block, this.assign(variables, '@', scriptArguments), scope);
    const body = this.functions.get(program);
    if (body !== undefined) {
      const end = read(body, args);
      return undecidedOutcome(end && this.#restore(end, variables, ['@', ...scope.locals]));
    }
    if (program === 'source' || program === '.') {
      const script = this.#loadScript(args[0] ?? '') ?? this.#parse(unknownText);
      return undecidedOutcome(this.#flow.readBody(script, variables, scope));
    }
    if (/^(?:(?:ba|da|a|z)?sh|exec)$/.test(posix.basename(program))) {
      const start = args.findIndex((arg) => !arg.startsWith('-') && arg !== 'pipefail');
      const isInline = args.slice(0, start).some((arg) => /^-[a-z]*c[a-z]*$/.test(arg));
      if (isInline) read(this.#parse(args[start] ?? ''), args.slice(start + 2));
      else if (start >= 0) this.readCommand(args.slice(start), variables, scope);
    } else {
      const script = this.#loadScript(program);
      if (script === undefined) return this.#addCommand(command, variables, scope);
      read(script, args);
    }
    return undecidedOutcome(variables);
  }

  readStatement(words: Statement, variables: ShellVariables, scope: ShellScope): Outcome {
    const [first = '', ...rest] = words;
    this.spend(words.length);
    if (first.endsWith('=(')) {
      const name = first.replace(/\+?=\($/, '');
      const previous = first.endsWith('+=(') ? (variables.get(name) ?? []) : [];
      return { success: this.assign(variables, name, [...previous, ...this.expand(rest, variables)]) };
    }
    const runsCommand = words.some((word) => /`|\$\((?!\()/.test(word));
    if (setsUnknownVariables(words)) {
      this.#hasUnknownVariables = true;
      this.#hasLoadedVariables ||= runsCommand;
    }
    if (first === 'xargs') return this.#readXargs(words, variables, scope);
    if (first === 'local' || first === 'declare') for (const word of rest) scope.locals.add(toName(word));
    const start = words.findIndex((word) => !assignment.test(word));
    if (start < 0 || /^(?:export|local|readonly|declare)$/.test(first)) {
      const assigned = this.#readAssignments(words, variables);
      return runsCommand ? this.#addCommand([unknownText], assigned, scope) : { success: assigned };
    }
    const command = this.expand(this.#allowUnsetVariable(words.slice(start)), variables);
    const builtin = this.#readBuiltin(command, variables, scope);
    if (builtin !== undefined) return builtin;
    // Assignments before a command apply only to that command.
    const outcome = this.readCommand(command, this.#readAssignments(words.slice(0, start), variables), scope);
    return start === 0 ? outcome : undecidedOutcome(variables);
  }

  expand(words: Statement, variables: ShellVariables): Command {
    const unset = this.#hasLoadedVariables ? [unknownText] : undefined;
    return words.flatMap((word) => {
      const fields = expandWord(word, { get: (name) => variables.get(name) ?? unset });
      this.spend(word.length + fields.join(' ').length);
      return fields;
    });
  }

  assign(variables: ShellVariables, name: string, value: readonly string[]): ShellVariables {
    this.spend(variables.size + value.length);
    return new Map(variables).set(name, value);
  }

  spend(work: number, depth = 0): void {
    this.#budget.remaining -= work;
    if (this.#budget.remaining < 0 || depth > maxDepth) throw createLimitError();
  }

  /** In `[ -z "$NAME" ]`, a variable without a value is empty if nothing else can have set it. */
  #allowUnsetVariable(words: Statement): Statement {
    if (this.#hasUnknownVariables || !/^(?:\[\[?|test) -[zn]$/.test(`${words[0]} ${words[1]}`)) return words;
    const name = /^"\$\{?([A-Za-z_]\w*)\}?"$/.exec(words[2] ?? '')?.[1];
    // An entry of `environment` without a value comes from the host.
    if (name === undefined || imageVariable.test(name) || this.#service.literalEnvironment.has(name))
      return words;
    return words.with(2, `"\${${name}:-}"`);
  }

  #addCommand(command: Command, variables: ShellVariables, scope: ShellScope): Outcome {
    this.commands.push(Object.assign([...command], { isConditional: isConditionalScope(scope) }));
    const succeeds = predictSuccess(command);
    if (succeeds === undefined) return undecidedOutcome(variables);
    return succeeds ? { success: variables } : { failure: variables };
  }

  #readAssignments(words: Statement, variables: ShellVariables): ShellVariables {
    let result = variables;
    for (const word of words) {
      const [, name, plus, value = ''] = assignment.exec(word) ?? [];
      if (name === undefined) continue;
      const text = plus ? `"\${${name}:-}"${value}` : value;
      result = this.assign(result, name, [this.expand([text], result).join(' ')]);
    }
    return result;
  }

  /** Returns undefined unless the command jumps or changes variables. */
  #readBuiltin(
    [program, ...args]: Command,
    variables: ShellVariables,
    scope: ShellScope,
  ): Outcome | undefined {
    switch (program) {
      case 'return':
      case 'break':
      case 'continue':
        scope.jumps[program].push(variables);
        return {};
      case 'exit':
        // Reading continues after a failure, which usually concerns a variable that only the user sets.
        return (args[0] ?? '0') === '0' ? {} : { success: variables };
      case 'shift': {
        const count = Number(args[0] ?? 1);
        const remaining = count >= 0 ? variables.get('@')?.slice(count) : undefined;
        return undecidedOutcome(this.assign(variables, '@', remaining ?? [unknownText]));
      }
      case 'set':
        if (!args.includes('--')) return undefined;
        return { success: this.assign(variables, '@', args.slice(args.indexOf('--') + 1)) };
      case 'unset':
        return { success: this.#restore(variables, new Map(), args) };
      case 'let':
        return this.#forget(listChangedNames(args.join(' ')), variables);
      case 'read':
      case 'getopts':
      case 'mapfile':
      case 'readarray':
        return this.#forget(args, variables);
      default:
        return undefined;
    }
  }

  #forget(names: readonly string[], variables: ShellVariables): Outcome {
    return undecidedOutcome(
      names.reduce((result, name) => this.assign(result, name, [unknownText]), variables),
    );
  }

  #restore(variables: ShellVariables, previous: ShellVariables, names: readonly string[]): ShellVariables {
    this.spend(variables.size);
    const result = new Map(variables);
    for (const name of names) {
      const value = previous.get(name);
      if (value === undefined) result.delete(name);
      else result.set(name, value);
    }
    return result;
  }

  /**
   * The input of `xargs` is not known. If the pipeline uses the script's arguments, it usually filters them,
   * as in "create the topics that do not exist yet".
   */
  #readXargs(words: Statement, variables: ShellVariables, scope: ShellScope): Outcome {
    const usesArguments = scope.pipedWords.some((word) => /\$\{?[@*]/.test(word));
    return this.#addCommand(
      this.expand([...words, usesArguments ? '"$@"' : unknownText], variables),
      variables,
      scope,
    );
  }

  /** Returns a mounted script. An unreadable one consists of an unknown command. */
  #loadScript(path: string): ShellBlock | undefined {
    this.spend(this.#service.mounts.size);
    const file = findMountedFile(this.#service, path);
    if (file === undefined) return undefined;
    this.followedScripts.add(file);
    return this.#parse(this.#project.tryRead(file, this.#notes) ?? unknownText);
  }

  #parse(script: string): ShellBlock {
    this.spend(script.length);
    if (script === unknownText) this.#hasUnknownVariables = true;
    return parseScript(script);
  }
}

/** Returns true for `eval`, and for a declaration such as `export $(cat .env)`. */
function setsUnknownVariables([program, ...args]: Statement): boolean {
  if (program !== 'export' && program !== 'declare') return program === 'eval';
  return args.some((word) => /[$`]/.test(toName(word)));
}

const toName = (declaration: string): string => declaration.replace(/=.*/s, '');

/** Returns the variables that an arithmetic expression assigns, increments or decrements. */
function listChangedNames(expression: string): readonly string[] {
  return expression.match(/\b\w+\b(?= ?(?:\+\+|--|[-+*/%]?=(?!=)))|(?<=\+\+|--)\w+/g) ?? [];
}
