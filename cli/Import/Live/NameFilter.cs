using System.IO.Enumeration;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>
/// Selects objects with the patterns of <c>--include</c> and <c>--exclude</c>, which have the form <c>[TYPE/]GLOB</c>.
/// It records which patterns have matched, so that a typing error can be reported. Not thread-safe.
/// </summary>
internal sealed class NameFilter(IEnumerable<string> includes, IEnumerable<string> excludes)
{
    private readonly Pattern[] _includes = [.. includes.Select(text => new Pattern("--include", text))];
    private readonly Pattern[] _excludes = [.. excludes.Select(text => new Pattern("--exclude", text))];

    /// <summary>The options whose pattern has matched no name so far, such as <c>--include orders*</c>.</summary>
    public IEnumerable<string> Unmatched =>
        _includes
            .Concat(_excludes.Where(pattern => !pattern.MatchesAll))
            .Where(pattern => !pattern.HasMatched)
            .Select(pattern => pattern.ToString());

    /// <summary>Returns false if no object of the type can be selected, so that it need not be read.</summary>
    public bool MayInclude(ObjectType type) =>
        (_includes.Length == 0 || _includes.Any(pattern => pattern.AppliesTo(type)))
        && !_excludes.Any(pattern => pattern.AppliesTo(type) && pattern.MatchesAll);

    /// <param name="names">The spellings of the object's name. A pattern must match one of them.</param>
    public bool Includes(ObjectType type, params ReadOnlySpan<string> names)
    {
        var isIncluded = _includes.Length == 0 || Match(_includes, type, names);
        return !Match(_excludes, type, names) && isIncluded;
    }

    private static bool Match(Pattern[] patterns, ObjectType type, ReadOnlySpan<string> names)
    {
        var hasMatch = false;
        foreach (var pattern in patterns)
        {
            foreach (var name in names)
                hasMatch |= pattern.Match(type, name);
        }

        return hasMatch;
    }

    private sealed class Pattern
    {
        private readonly string _option;
        private readonly ObjectType? _type;
        private readonly string _glob;

        public Pattern(string option, string text)
        {
            _option = $"{option} {text}";
            _glob = text;
            if (text.Split('/', 2) is [var prefix, var glob] && TypeOf(prefix) is { } type)
            {
                _type = type;
                _glob = glob;
            }

            if (_glob.Length == 0)
                throw new CommandException(
                    $"{_option}: the pattern is empty; use a name or a glob, such as 'orders.*'"
                );
        }

        public bool MatchesAll => _glob == "*";

        public bool HasMatched { get; private set; }

        public bool AppliesTo(ObjectType type) => _type is null || _type == type;

        public bool Match(ObjectType type, string name)
        {
            // A DN contains backslashes, which a glob would read as escapes.
            var isMatch =
                AppliesTo(type)
                && (_glob == name || FileSystemName.MatchesSimpleExpression(_glob, name, ignoreCase: false));
            HasMatched |= isMatch;
            return isMatch;
        }

        public override string ToString() => _option;

        private static ObjectType? TypeOf(string prefix) =>
            prefix switch
            {
                "topic" or "topics" => ObjectType.Topic,
                "user" or "users" => ObjectType.User,
                "subject" or "subjects" => ObjectType.Subject,
                "connector" or "connectors" => ObjectType.Connector,
                _ => null,
            };
    }
}
