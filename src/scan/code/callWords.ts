/**
 * Names of calls that mean the same in every language, as far as a topic's name goes through them. What only
 * one library calls so belongs into its table.
 */

/** What a program calls the object or class that it is in. */
export const selfReference = /^(?:this|self|cls|static|Self|super|companion)$/;

/** What a program calls the module that it is in. */
export const moduleReference = /^(?:exports|module|self|this)$/;

/** Calls whose last argument is a function that makes an element of a list of an element of another. */
export const mapCall = /^(?:map|flatMap|flat_map|collect|mapNotNull)$/;

/** Calls that give back what they are called on, as far as a name is concerned. */
export const passThroughCall =
  /^(?:to_?(?:string|str|owned|vec|list|s|sym|array|set)|into|clone|as_str|c_str|as_ref|freeze|dup|trim|strip|value|name|get\w*|topic\w*|split\w*|iter|into_iter|collect|toArray|stream|parallelStream|distinct|sorted|filter\w*|asSequence|asIterable|toTypedArray|toMutable\w+|toSorted\w+|reversed|shuffled|limit|boxed|lines|use|parse|safeParse|parseAsync|validateSync|Split|ToString|ToList|ToArray|Trim|String|Value)$/i;

/** The names in `passThroughCall` that read a property if the receiver is an object and not a text. */
export const getterCall = /^(?:get\w+|topic\w*|name|value)$/i;

/** Calls that return the object in an optional, a page or a list. */
export const unwrapCall =
  /^(?:orElse\w*|getOrElse|getOrThrow|getContent|first\w*|single\w*|last|findFirst|findAny|ToListAsync|AsNoTracking)$/i;

/** Words in the names of objects and members that carry the topic of a message. */
export const messageWord = /topic(?!Partition|Id|Metadata)|destination|channel|outbox|event|message|command/i;

/** Types of Java, Kotlin and C# that can hold a topic name, alone or in a collection. */
export const stringLikeType =
  /[tT]opic(?!Partition|Id)|\b(?:[sS]tring|CharSequence|[oO]bject|Any|[A-Z])\b(?![^<>]*,\s*\w+>$)|(?:Map|Dictionary)</;

/** Calls that give the elements of a list in another order, or some of them. */
export const listPreservingCall =
  /^(?:slice|reverse|toReversed|sort|toSorted|subList|take|drop|Take|Skip|Reverse|OrderBy|Where|Distinct)$/;

/** Python's ways through a mapping, which are ways through its keys. */
export const keyIterationCall = /^(?:list|tuple|set|sorted|frozenset|iter)$/;

/** Calls that find what a mapping has at a key. */
export const mapLookupCall =
  /^(?:get|getString|getProperty|fetch|dig|getOrDefault|getOrElse|getOrPut|getValue|computeIfAbsent)$/;

/** Calls that make a pair, and those that make a mapping of pairs. */
export const pairFactory = /^(?:Pair|entry|Entry|SimpleEntry|pair)$/;
export const mapFactory = /^(?:mapOf|mutableMapOf|hashMapOf|linkedMapOf|sortedMapOf|ofEntries)$/;

/** Calls that make a list of their arguments. */
export const listFactory =
  /^(?:of|param|asList|listOf|setOf|arrayOf|mutableListOf|mutableSetOf|listOfNotNull|singleton|singletonList|newArrayList|newHashSet|hashSetOf|vec|array|Set|List|Array|frozenset|tuple|list|set|sortedSetOf|ImmutableList|copyOf)$/;

/** Calls that put something into what they are called on: a value at a key, or elements. */
export const putCall = /^(?:put|putIfAbsent|set|add|Add|TryAdd|setdefault|store|insert|Set)$/;
export const addCall = /^(?:add|addAll|addLast|push|append|extend|Add|AddRange|concat)$/;

/** Calls of test libraries that stand for what they are given: `verify(template).send("orders", …)`. */
export const mockCall = /^(?:verify|when|whenever|then|given|mock|spy|mockk|spyk|doReturn)$/;

/** Calls that find an annotation by its class: `type.getAnnotation(SentTo.class)`. */
export const annotationLookupCall = /^(?:find|get)\w*Annotation$/;

/** Collections that are made of another one. */
export const collectionType = /(?:List|Set|Deque|Queue|Vector|String|Collection)$/;

/** Calls that give back their argument, in another dress. */
export const wrapperCall =
  /^(?:String|valueOf|from|object|str|string|Some|Just|Ok|ofNullable|requireNonNull|NewString|StringPtr|Ptr|ref|lazy|memo|freeze|Arc|Rc|eq|same|refEq)$/;

/** Calls that fill a template. */
export const formatCall = /^(?:s?printf|format|Sprintf|Format|formatted)$/;

/** Calls whose last argument holds when there is nothing at the key that they are given. */
export const lookupWithDefaultCall =
  /env|config|setting|param|property|lookup|argument|option|fetch|getOr|default|^get$|^var$|^pop$|cmp|coalesce|^Getter$|^str$/i;

/** `flag.String("topic", "orders", "what it is")`: the place of the default among so many arguments. */
export function getFlagDefaultIndex(name: string, count: number): number | undefined {
  if (/^String(?:Slice|Array)?$/.test(name) && count === 3) return 1;
  return /^String(?:Slice|Array)?P$/.test(name) && count === 4 ? 2 : undefined;
}

/** Calls whose only argument holds when what they are called on has nothing. */
export const orElseCall =
  /^[Dd]efault$|orElse|unwrap_or|OrDefault|OrElse|^or$|ifEmpty|ifBlank|DefaultIfEmpty|^field$/i;
