/**
 * Gives lenses commands without arguments. VS Code releases the arguments of old responses when it has
 * redrawn the lenses in the viewport (`codelensController.ts`). A lens can still show an old response then:
 * it was outside the viewport, or the new response arrived during the redraw. A click on it would fail with
 * "Actual command not found".
 */
import * as vscode from 'vscode';

/** Enough for several files with the maximum number of lenses. */
const maxCommands = 10_000;

interface BoundCommand {
  readonly id: string;
  readonly registration: vscode.Disposable;
}

export class LensCommands implements vscode.Disposable {
  /** The key is the JSON of the command and its arguments. The least recently bound command is first. */
  readonly #commands = new Map<string, BoundCommand>();
  #nextId = 0;

  /** Returns a lens with the same effect. Arguments with the same JSON must be interchangeable. */
  bind(lens: vscode.CodeLens): vscode.CodeLens {
    if (lens.command === undefined) return lens;
    const { command, arguments: args = [], ...labels } = lens.command;
    if (args.length === 0) return lens;
    const key = JSON.stringify([command, args]);
    const bound = this.#commands.get(key) ?? this.#register(command, args);
    this.#commands.delete(key);
    this.#commands.set(key, bound);
    this.#shrinkTo(maxCommands);
    return new vscode.CodeLens(lens.range, { ...labels, command: bound.id });
  }

  dispose(): void {
    this.#shrinkTo(0);
  }

  #register(command: string, args: readonly unknown[]): BoundCommand {
    // The underscore marks the command as internal.
    const id = `_eddy.lens.${this.#nextId++}`;
    const run = () => vscode.commands.executeCommand(command, ...args);
    return { id, registration: vscode.commands.registerCommand(id, run) };
  }

  #shrinkTo(size: number): void {
    for (const [key, { registration }] of this.#commands) {
      if (this.#commands.size <= size) return;
      registration.dispose();
      this.#commands.delete(key);
    }
  }
}
