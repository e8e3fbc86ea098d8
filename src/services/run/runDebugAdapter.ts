/**
 * The debug adapter for one run. It pauses before a block or step and after a failure, and shows the
 * variables and the messages so far. It implements the Debug Adapter Protocol without depending on `vscode`.
 */
import type { Localizer } from '../../base/localizer.ts';
import type { RunAction } from './actions.ts';
import { type ActionResult, resultLines, resultText } from './outcome.ts';

export interface DebugRequest {
  readonly seq: number;
  readonly command: string;
  readonly arguments?: {
    readonly source?: { readonly path?: string };
    readonly breakpoints?: readonly { readonly line: number }[];
    readonly variablesReference?: number;
    readonly expression?: string;
    readonly context?: string;
  };
}

export interface RunDebugAdapterOptions {
  readonly source: { readonly name: string; readonly path: string };
  readonly actions: readonly RunAction[];
  readonly l10n: Localizer;
  send(message: object): void;
  /** Called when the user stops the session. */
  cancel(): void;
}

interface Variable {
  readonly name: string;
  readonly value: string;
  readonly variablesReference: number;
}

type StopLocation = Pick<RunAction, 'title' | 'line'>;

const threadId = 1;

export class RunDebugAdapter {
  readonly #options: RunDebugAdapterOptions;
  readonly #results: Variable[] = [];
  /** Child variables by `variablesReference`. The reference 0 means no children. */
  readonly #variableLists: (readonly Variable[])[] = [[]];
  #variables: ReadonlyMap<string, string> = new Map();
  #breakpoints: readonly (number | undefined)[] = [];
  #location: StopLocation = { title: '', line: 0 };
  #mode: 'stepping' | 'running' | 'ended' = 'running';
  #sequence = 0;
  #resume = (): void => {};
  /** Resolves when the editor has sent its breakpoints. */
  readonly configured = this.#waitForResume();

  constructor(options: RunDebugAdapterOptions) {
    this.#options = options;
  }

  async before(action: RunAction, variables = this.#variables): Promise<void> {
    this.#variables = variables;
    if (this.#breakpoints.includes(action.line)) await this.#stop(action, 'breakpoint');
    else if (this.#mode === 'stepping') await this.#stop(action, 'step');
  }

  async after(result: ActionResult): Promise<void> {
    const { title, text, state, messages, kind } = result;
    const children = messages.map(([position = '', ...fields]) =>
      this.#createVariable(
        position,
        '',
        fields.map((field) => this.#parseField(field)),
      ),
    );
    this.#results.push(this.#createVariable(title, text.split('\n')[0] ?? '', children));
    this.#sendEvent('output', { category: 'stdout', output: `${resultLines(result).join('\n')}\n` });
    if (kind !== 'problem' && (state === 'failed' || state === 'errored'))
      await this.#stop(result, 'exception', resultText(result));
  }

  end(): void {
    if (this.#mode !== 'ended') this.#sendEvent('terminated');
    this.#mode = 'ended';
    this.#resume();
  }

  handle(request: DebugRequest): void {
    const { seq, command } = request;
    this.#send({
      type: 'response',
      request_seq: seq,
      command,
      success: true,
      body: this.#createResponseBody(request),
    });
    if (command === 'initialize') this.#sendEvent('initialized');
    else if (this.#mode !== 'ended') this.#handleControlCommand(command);
  }

  #handleControlCommand(command: string): void {
    switch (command) {
      case 'pause':
        this.#mode = 'stepping';
        return;
      case 'configurationDone':
        // Without breakpoints, start in stepping mode. Otherwise debugging would be the same as running.
        this.#mode = this.#breakpoints.length === 0 ? 'stepping' : 'running';
        break;
      case 'next':
      case 'stepIn':
        this.#mode = 'stepping';
        break;
      case 'continue':
      case 'stepOut':
        this.#mode = 'running';
        break;
      case 'disconnect':
        this.#mode = 'ended';
        this.#options.cancel();
        break;
      default:
        return;
    }
    this.#resume();
  }

  #createResponseBody({ command, arguments: args = {} }: DebugRequest): object {
    const { source, l10n } = this.#options;
    switch (command) {
      case 'initialize':
        return { supportsConfigurationDoneRequest: true };
      case 'setBreakpoints':
        return { breakpoints: this.#setBreakpoints(args) };
      case 'threads':
        return { threads: [{ id: threadId, name: source.name }] };
      case 'stackTrace':
        return {
          totalFrames: 1,
          stackFrames: [
            { id: 1, name: this.#location.title, source, line: this.#location.line + 1, column: 1 },
          ],
        };
      case 'scopes': {
        const variables = [...this.#variables].map(([name, value]) => this.#createVariable(name, value));
        const scopes = [
          this.#createVariable(l10n.t('Published and read'), '', this.#results),
          this.#createVariable(l10n.t('Variables'), '', variables),
        ];
        return { scopes: scopes.filter(({ variablesReference }) => variablesReference > 0) };
      }
      case 'variables':
        return { variables: this.#variableLists[args.variablesReference ?? 0] ?? [] };
      case 'evaluate': {
        const name = args.expression ?? '';
        // VS Code's Copy Value command sends the value itself as the expression, so return it unchanged.
        const isCopy = args.context === 'variables' || args.context === 'clipboard';
        const result = isCopy ? name : (this.#variables.get(name) ?? l10n.t('not a variable of this block'));
        return { result, variablesReference: 0 };
      }
      default:
        return {};
    }
  }

  /** Sets the breakpoints. A breakpoint inside a block moves to the block's first line. */
  #setBreakpoints({ source, breakpoints = [] }: NonNullable<DebugRequest['arguments']>): readonly object[] {
    if (source?.path !== this.#options.source.path) return breakpoints.map(() => ({ verified: false }));
    const { actions } = this.#options;
    this.#breakpoints = breakpoints.map(
      ({ line }) => (actions.findLast((action) => action.line < line) ?? actions[0])?.line,
    );
    return this.#breakpoints.map((line) =>
      line === undefined ? { verified: false } : { verified: true, line: line + 1 },
    );
  }

  async #stop(location: StopLocation, reason: string, text?: string): Promise<void> {
    if (this.#mode === 'ended') return;
    this.#location = location;
    const resumed = this.#waitForResume();
    this.#sendEvent('stopped', { reason, threadId, text, allThreadsStopped: true });
    await resumed;
  }

  #waitForResume(): Promise<void> {
    return new Promise((resolve) => {
      this.#resume = resolve;
    });
  }

  #parseField(line: string): Variable {
    const colon = line.indexOf(': ');
    return this.#createVariable(line.slice(0, colon), line.slice(colon + 2));
  }

  #createVariable(name: string, value: string, children: readonly Variable[] = []): Variable {
    return {
      name,
      value,
      variablesReference: children.length === 0 ? 0 : this.#variableLists.push(children) - 1,
    };
  }

  #sendEvent(event: string, body: object = {}): void {
    this.#send({ type: 'event', event, body });
  }

  #send(message: object): void {
    this.#sequence += 1;
    this.#options.send({ seq: this.#sequence, ...message });
  }
}
