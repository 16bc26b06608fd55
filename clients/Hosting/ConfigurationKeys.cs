using System.Collections;
using System.Reflection;
using GitOpsKafka.Clients.Faults;
using GitOpsKafka.Core.CrdSchemas;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.CommandLine;

namespace GitOpsKafka.Clients.Hosting;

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

    /// <summary>Returns an error for each key that is meant for this program, but that it does not read.</summary>
    public IEnumerable<string> FindUnknown(IConfigurationRoot configuration)
    {
        var commandLines = configuration.Providers.OfType<CommandLineConfigurationProvider>().ToList();
        return KeysOf(configuration)
            .Select(key => Check(key, isOnlyForUs: commandLines.Exists(line => line.TryGet(key, out _))))
            .OfType<string>();
    }

    /// <summary>Returns the error for an unknown key, or null. The error never contains the value.</summary>
    /// <param name="isOnlyForUs">
    /// False if other programs also get the key, as with the environment that the processes of an installation share. A
    /// key of another section is then an error only if it is a typo of one of these keys.
    /// </param>
    public string? Check(string key, bool isOnlyForUs)
    {
        if (key.Split(':', 2) is not [var section, var name] || IsKnown(key))
            return null;
        if (UncheckedSections.Contains(section, StringComparer.OrdinalIgnoreCase))
            return null;
        var similar = FindSimilar(key, maxEdits: 1);
        if (similar is null && !isOnlyForUs && !_sections.Contains(section))
            return null;

        var names = _types
            .Keys.Where(known => known.StartsWith($"{section}:", StringComparison.OrdinalIgnoreCase))
            .ToDictionary(known => known[(section.Length + 1)..], StringComparer.Ordinal);
        similar ??= WordSuggestion.FindRelated(name, names.Keys) is { } related ? names[related] : null;
        return similar is null
            ? $"unknown configuration key {key}; see 'gitopskafka docs reference/configuration.md'"
            : $"unknown configuration key {key}; did you mean {similar} ({VariableOf(similar)})?";
    }

    /// <summary>
    /// Returns the variables that differ from a key only in their separators, such as <c>GIT_SIGNERS_FILE</c>. They are
    /// no errors, because CI systems set <c>GIT_BRANCH</c>, and Kubernetes sets variables for each Service.
    /// </summary>
    public IEnumerable<IgnoredSetting> FindLookalikes(IConfiguration configuration) =>
        from key in KeysOf(configuration)
        where !key.Contains(':') && !IsKnown(key)
        let similar = FindSimilar(key, maxEdits: 0)
        where similar is not null
        select new IgnoredSetting(key, $"it is not a key; did you mean {similar} ({VariableOf(similar)})?");

    public static string VariableOf(string key) => key.Replace(":", "__", StringComparison.Ordinal);

    private static IEnumerable<string> KeysOf(IConfiguration configuration) =>
        configuration
            .AsEnumerable()
            .Where(pair => pair.Value is not null)
            .Select(pair => pair.Key)
            .Order(StringComparer.Ordinal);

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
