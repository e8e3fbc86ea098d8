/** Finds the Spring listener methods that cannot acknowledge their messages. */
import { addTo } from '../../../../base/collections/multimap.ts';
import { partitionPoint } from '../../../../base/collections/partitionPoint.ts';
import { type Declaration, type Program, simpleTypeName } from '../program.ts';

/** The method never uses its `Acknowledgment` parameter, or it has none. */
export type MissingAck = 'unused' | 'absent';

/** A method can also commit through a parameter of these types. */
const committingType = /^(?:Consumer|KafkaConsumer|Message|GenericMessage|MessageHeaders|Map)$/;
/** Spring acknowledges for a method with an asynchronous result. */
const asyncSignature = /\bsuspend\s|\b(?:Mono|CompletableFuture)</;
const commentOrString = /"(?:\\.|[^"\\\n])*"?|'\\?.'|\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g;

export class ListenerMethods {
  readonly #text: string;
  /** The parameters of each method, by its start offset. A method starts at its first annotation. */
  readonly #parameters = new Map<number, Declaration[]>();
  readonly #starts: readonly number[];

  constructor({ text, declarations }: Program) {
    this.#text = text;
    for (const declaration of [...declarations.values()].flat())
      if (declaration.parameter !== undefined) addTo(this.#parameters, declaration.from, declaration);
    this.#starts = [...this.#parameters.keys()].sort((a, b) => a - b);
  }

  /** Returns undefined if the annotated method may acknowledge, also by passing its parameter on. */
  findMissingAck(annotationOffset: number): MissingAck | undefined {
    const index = partitionPoint(this.#starts, (start) => start <= annotationOffset) - 1;
    const parameters = this.#parameters.get(this.#starts[index] ?? -1) ?? [];
    const [first] = parameters;
    if (first === undefined || first.to <= annotationOffset) return undefined;
    if (parameters.some(({ type = '' }) => committingType.test(simpleTypeName(type)))) return undefined;
    const code = this.#text.slice(first.from, first.to).replace(commentOrString, ' ');
    if (asyncSignature.test(code)) return undefined;
    const words = code.split(/[^\p{L}\d_$]+/u);
    const ack = parameters.find(({ type = '' }) => simpleTypeName(type) === 'Acknowledgment');
    // The parameters can be those of an annotated Kotlin class, whose handlers acknowledge.
    if (ack === undefined) return words.includes('Acknowledgment') ? undefined : 'absent';
    return words.filter((word) => word === ack.name).length === 1 ? 'unused' : undefined;
  }
}
