/** An extension that responds as slowly as a busy language server. Its lens counts its responses. */
const { setTimeout: sleep } = require('node:timers/promises');
const vscode = require('vscode');

const responseTimeMs = 2_500;

exports.activate = ({ subscriptions }) => {
  let responses = 0;
  const provideCodeLenses = async () => {
    await sleep(responseTimeMs);
    responses += 1;
    const command = { title: `slow response ${responses}`, command: '' };
    return [new vscode.CodeLens(new vscode.Range(2, 0, 2, 0), command)];
  };
  subscriptions.push(vscode.languages.registerCodeLensProvider('javascript', { provideCodeLenses }));
};
