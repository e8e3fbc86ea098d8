/**
 * Name patterns for common calls that a topic name can pass through, such as `trim` and `listOf`. The
 * patterns apply to all languages. Calls of one specific library belong in the rules for that library.
 */
import { equalsAny } from '../patterns.ts';

/** The keywords for the current object or class. */
export const selfReference = /^(?:this|self|cls|static|Self|super|companion)$/;

/** The name under which a Kotlin extension function declares the object that it extends. */
export const extensionReceiver = 'this@';

/** The keywords for the current module. */
export const moduleReference = /^(?:exports|module|self|this)$/;

/** Calls that transform each element of a list with the function in their last argument. */
export const mapCall = /^(?:map|flatMap|flat_map|collect|mapNotNull)$/;

/** Calls that return the topic name that they are called on, as in `topic.trim()`. */
export const passThroughCall = equalsAny(
  {
    conversions: /to_?(?:string|str|owned|vec|list|s|sym|array|set)/,
    copies: /into|clone|as_str|c_str|as_ref|freeze|dup/,
    trimming: /trim|strip/,
    accessors: /value|name|get\w*|topic\w*/,
    iteration: /split\w*|iter|into_iter|collect|toArray|stream|parallelStream|distinct|sorted|filter\w*/,
    jvmCollections: /asSequence|asIterable|toTypedArray|toMutable\w+|toSorted\w+/,
    streams: /reversed|shuffled|limit|boxed|lines|use/,
    validation: /parse|safeParse|parseAsync|validateSync/,
    dotnet: /Split|ToString|ToList|ToArray|Trim|String|Value/,
  },
  'i',
);

/** The names in `passThroughCall` that read a property if the receiver is an object and not a string. */
export const getterCall = /^(?:get\w+|topic\w*|name|value)$/i;

/** Calls that extract an object from an optional, a page of results or a list. */
export const unwrapCall =
  /^(?:orElse\w*|getOrElse|getOrThrow|getContent|first\w*|single\w*|last|findFirst|findAny|ToListAsync|AsNoTracking)$/i;

/** Words in the names of objects and members that carry the topic of a message. */
export const messageWord = /topic(?!Partition|Id|Metadata)|destination|channel|outbox|event|message|command/i;

/** Types of Java, Kotlin and C# that can hold a topic name, alone or in a collection. */
export const stringLikeType =
  /[tT]opic(?!Partition|Id)|\b(?:[sS]tring|CharSequence|[oO]bject|Any|[A-Z])\b(?![^<>]*,\s*\w+>$)|(?:Map|Dictionary)</;

/** Calls that reorder a list or return a part of it. */
export const listPreservingCall =
  /^(?:slice|reverse|toReversed|sort|toSorted|subList|take|drop|Take|Skip|Reverse|OrderBy|Where|Distinct)$/;

/** Python functions that iterate over the keys of a mapping. */
export const keyIterationCall = /^(?:list|tuple|set|sorted|frozenset|iter)$/;

/** Calls that return the value of a mapping for a key. */
export const mapLookupCall =
  /^(?:get|getString|getProperty|fetch|dig|getOrDefault|getOrElse|getOrPut|getValue|computeIfAbsent)$/;

/** Calls that create a pair. `mapFactory` below matches the calls that create a mapping from pairs. */
export const pairFactory = /^(?:Pair|entry|Entry|SimpleEntry|pair)$/;
export const mapFactory = /^(?:mapOf|mutableMapOf|hashMapOf|linkedMapOf|sortedMapOf|ofEntries)$/;

/** Calls that create a list from their arguments. */
export const listFactory = equalsAny({
  general: /of|param|asList/,
  kotlin: /listOf|setOf|arrayOf|mutableListOf|mutableSetOf|listOfNotNull/,
  java: /singleton|singletonList|newArrayList|newHashSet/,
  collectionTypes: /hashSetOf|vec|array|Set|List|Array/,
  python: /frozenset|tuple|list|set/,
  others: /sortedSetOf|ImmutableList|copyOf/,
});

/**
 * Calls that store a value under a key in a map. `addCall` below matches the calls that add elements to a
 * list.
 */
export const putCall = /^(?:put|putIfAbsent|set|add|Add|TryAdd|setdefault|store|insert|Set)$/;
export const addCall = /^(?:add|addAll|addLast|push|append|extend|Add|AddRange|concat)$/;

/**
 * Calls of mocking libraries. The scanner treats `verify(template).send("orders", …)` like
 * `template.send("orders", …)`.
 */
export const mockCall = /^(?:verify|when|whenever|then|given|mock|spy|mockk|spyk|doReturn)$/;

/** Calls that find an annotation by its class: `type.getAnnotation(SentTo.class)`. */
export const annotationLookupCall = /^(?:find|get)\w*Annotation$/;

/** Types whose constructor copies its argument. */
export const collectionType = /(?:List|Set|Deque|Queue|Vector|String|Collection)$/;

/** Calls that wrap or convert their argument without changing its value. */
export const wrapperCall =
  /^(?:String|valueOf|from|object|str|string|Some|Just|Ok|ofNullable|requireNonNull|NewString|StringPtr|Ptr|ref|lazy|memo|freeze|Arc|Rc|eq|same|refEq)$/;

/** Calls that fill in a format string. */
export const formatCall = /^(?:s?printf|format|Sprintf|Format|formatted)$/;

/** Calls that look up a key, and return their last argument if the key is missing. */
export const lookupWithDefaultCall =
  /env|config|setting|param|property|lookup|argument|option|fetch|getOr|default|^get$|^var$|^pop$|cmp|coalesce|^Getter$|^str$/i;

/**
 * Returns the index of the default value in a call such as Go's `flag.String("topic", "orders", "usage")`.
 */
export function getFlagDefaultIndex(name: string, count: number): number | undefined {
  if (/^String(?:Slice|Array)?$/.test(name) && count === 3) return 1;
  return /^String(?:Slice|Array)?P$/.test(name) && count === 4 ? 2 : undefined;
}

/** Calls that return their only argument if the receiver is empty. */
export const orElseCall =
  /^[Dd]efault$|orElse|unwrap_or|OrDefault|OrElse|^or$|ifEmpty|ifBlank|DefaultIfEmpty|^field$/i;

/** Calls whose result represents a topic: Faust's `app.topic("orders")` and `goka.Stream("orders")`. */
export const topicObjectFactory = /(?:^|\.)(?:faust_|_)?app\.topic$|^goka\.(?:Stream|Table)$/;
