/** The entry point of `valueEditor.js`, which contains CodeMirror. The Publish view loads it on first use. */
import { CodeMirrorEditor } from './codeMirrorEditor.ts';

window.createValueEditor = (phrases, options) => new CodeMirrorEditor(phrases, options);
