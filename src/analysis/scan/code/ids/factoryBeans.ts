/** Reads the Spring beans from which a listener gets its default group. */
import { partitionPoint } from '../../../../base/collections/partitionPoint.ts';
import { type CodeValue, toCodeValue } from '../codeValue.ts';
import { ExactEvaluator } from '../exact/exactEvaluator.ts';
import { type Frame, toText } from '../exact/exactValue.ts';
import { type Call, type Declaration, simpleName } from '../program.ts';
import type { OpenFile } from '../resolve/openFile.ts';
import type { IdSite } from './idSites.ts';

export interface FactoryBean {
  readonly name: string;
  readonly kind: 'container' | 'consumer';
  readonly type: string;
  readonly line: number;
  readonly groupId: CodeValue | undefined;
  /** The origin of the consumer properties: Spring Boot's settings, the code, or another bean. */
  readonly properties: 'settings' | 'code' | 'injected';
  /** The qualifiers, or else the parameter names. */
  readonly injectedNames: readonly string[];
}

const maxFunctionsPerBean = 30;

export function mayDeclareFactory(text: string): boolean {
  return text.includes('@Bean') && /KafkaListenerContainerFactory|KafkaConsumerFactory/.test(text);
}

export function findFactoryBeans(
  { program, scopes, values }: OpenFile,
  sites: readonly IdSite[],
  lineAt: (offset: number) => number,
): readonly FactoryBean[] {
  if (!mayDeclareFactory(program.text)) return [];
  const members = [...program.declarations.values()]
    .flat()
    .filter(({ owner, parameter }) => owner !== undefined && parameter === undefined)
    .sort((a, b) => (a.end ?? 0) - (b.end ?? 0));
  const memberAt = (offset: number) => members[partitionPoint(members, ({ end = 0 }) => end <= offset)];
  const callsByMember = Map.groupBy(program.calls, (call) => memberAt(call.offset));
  const readNames = ({ arguments: args }: Call) =>
    args
      .filter(({ name = 'value' }) => name === 'value' || name === 'name')
      .flatMap(({ value }) => values.resolveStrings(value).map((text) => text.value));

  return members.flatMap((bean): FactoryBean[] => {
    const findCalls = (name: string) =>
      callsByMember.get(bean)?.filter(({ callee }) => simpleName(callee) === name) ?? [];
    const [annotation] = findCalls('Bean');
    if (annotation === undefined) return [];
    const reached: { member: Declaration; frame: Frame }[] = [{ member: bean, frame: { file: values } }];
    const calledNames = new Set<string>();
    let groupId: CodeValue | undefined;
    // The search is breadth-first, because a function overrides the properties that its helper returns.
    for (const { member, frame } of reached) {
      groupId ??= readGroup(
        sites.filter(({ kind, offset }) => kind === 'group' && memberAt(offset) === member),
        frame,
      );
      for (const call of callsByMember.get(member) ?? []) {
        const name = simpleName(call.callee) ?? '';
        calledNames.add(name);
        for (const callee of scopes.getFunctions(call.callee).slice(0, maxFunctionsPerBean - reached.length))
          reached.push({ member: callee, frame: { file: values, calls: [{ name, call, caller: frame }] } });
      }
    }
    const type = bean.type ?? [...calledNames].join();
    if (!/ContainerFactory|ConsumerFactory/.test(type)) return [];
    let properties: FactoryBean['properties'] = 'injected';
    if (calledNames.has('DefaultKafkaConsumerFactory')) properties = 'code';
    if (calledNames.has('buildConsumerProperties') || calledNames.has('buildProperties'))
      properties = 'settings';
    const qualifiers = findCalls('Qualifier').flatMap(readNames);
    const injectedNames =
      qualifiers.length > 0 ? qualifiers : scopes.getParameters(bean.name).map(({ name }) => name);
    const name = readNames(annotation)[0] ?? bean.name;
    const kind = type.includes('ContainerFactory') ? 'container' : 'consumer';
    return [{ name, kind, type, line: lineAt(annotation.offset), groupId, properties, injectedNames }];
  });
}

function readGroup(sites: readonly IdSite[], frame: Frame): CodeValue | undefined {
  if (sites.length === 0) return undefined;
  const evaluator = new ExactEvaluator(frame.file);
  const read = () => toText(evaluator.evaluate(evaluator.select(sites, sites)?.value, frame));
  return toCodeValue(evaluator.enumerate(read) ?? [undefined]);
}
