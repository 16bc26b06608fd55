using System.Collections;
using System.Reflection;
using GitOpsKafka.Adapters.Faults;
using GitOpsKafka.Platform.CrdSchemas;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.CommandLine;

namespace GitOpsKafka.Adapters.Hosting;

/// <summary>
/// The configuration keys that a program reads. The options binder skips any other key, so a typo would silently turn
/// off a check such as that of commit signatures. Immutable.
/// </summary>
internal sealed class ConfigurationKeys
{
    /// <summary>The sections of ASP.NET Core, and the one for fault injection in tests.</summary>
    private static readonly string[] UncheckedSections = ["Logging", "Kestrel", "hostBuilder", FaultOptions.Section];

    private readonly Dictionary<string, Type> _types = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _sections = new(StringComparer.OrdinalIgnoreCase);

    /// <param name="tables">The tables of the components that run in the program.</param>
    public ConfigurationKeys(params IEnumerable<SwitchTable> tables)
    {
        foreach (var table in tables)
        {
            foreach (var (section, options) in table.Sections)
            {
                _sections.Add(section);
                AddProperties(section, options);
            }

            foreach (var flag in table.All)
                _types.TryAdd(flag.Setting, typeof(string));
        }
    }

    /// <summary>The type of each key. The entries of a map or a list are below its key.</summary>
    public IReadOnlyDictionary<string, Type> Types => _types;

    /// <summary>
    /// Returns the keys that are meant for this program, but that it does not read. The processes of an installation
    /// share their environment, so a key of another section counts only on the command line, or if it resembles one of
    /// these keys.
    /// </summary>
    public IEnumerable<IgnoredSetting> FindUnknown(IConfigurationRoot configuration)
    {
        var commandLines = configuration.Providers.OfType<CommandLineConfigurationProvider>().ToList();
        foreach (var (key, value) in configuration.AsEnumerable().OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            var section = key.Split(':') is [var first, _, ..] ? first : null;
            if (value is null || IsKnown(key) || UncheckedSections.Contains(section, StringComparer.OrdinalIgnoreCase))
                continue;

            var isOurs =
                section is not null
                && (_sections.Contains(section) || commandLines.Exists(line => line.TryGet(key, out _)));
            var similar = FindSimilar(key, maxEdits: section is null ? 0 : 1)
                ?? (isOurs ? WordSuggestion.FindClosest(key, _types.Keys) : null);
            if (similar is not null)
                yield return new(key, $"this program has no such key; did you mean {similar} ({VariableOf(similar)})?");
            else if (isOurs)
                yield return new(
                    key,
                    "this program has no such key; see 'gitopskafka docs reference/configuration.md'"
                );
        }
    }

    public static string VariableOf(string key) => key.Replace(":", "__", StringComparison.Ordinal);

    private static string LettersOf(string key) => string.Concat(key.Where(char.IsAsciiLetterOrDigit));

    private static bool IsCollection(Type type) => type != typeof(string) && type.IsAssignableTo(typeof(IEnumerable));

    private void AddProperties(string section, Type options)
    {
        foreach (var property in options.GetProperties(BindingFlags.Public | BindingFlags.Instance))
        {
            var key = $"{section}:{property.Name}";
            var type = property.PropertyType;
            if (type.IsClass && type != typeof(string) && !IsCollection(type))
                AddProperties(key, type);
            else
                _types[key] = type;
        }
    }

    private bool IsKnown(string key) =>
        _types.ContainsKey(key)
        || Aliases.Keys.Any(old => old.Alias.Equals(key, StringComparison.OrdinalIgnoreCase) && IsKnown(old.Name))
        || _types.Any(known =>
            IsCollection(known.Value) && key.StartsWith($"{known.Key}:", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Ignores separators, so that it also finds the key for <c>GIT_SIGNERS_FILE</c>.</summary>
    private string? FindSimilar(string key, int maxEdits)
    {
        var letters = LettersOf(key);
        return _types.Keys.FirstOrDefault(known =>
        {
            var other = LettersOf(known);
            return Math.Abs(other.Length - letters.Length) <= maxEdits
                && WordSuggestion.Distance(letters, other) <= maxEdits;
        });
    }
}
