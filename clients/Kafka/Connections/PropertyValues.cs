namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>Looks up client properties or JAAS options, which often have several names. Immutable.</summary>
internal sealed class PropertyValues(IReadOnlyDictionary<string, string> values)
{
    public IReadOnlyDictionary<string, string> All => values;

    /// <summary>Returns the first value that is not empty, without trailing blanks, as Kafka's clients read it.</summary>
    public string? Find(params string[] names) => FindExact(names)?.Trim() is { Length: > 0 } value ? value : null;

    /// <summary>Returns the first value that is not empty, including its blanks.</summary>
    /// <exception cref="ConnectionException">The value is a reference to a config provider.</exception>
    public string? FindExact(params string[] names)
    {
        foreach (var name in names)
        {
            if (!values.TryGetValue(name, out var value) || value.Length == 0)
                continue;
            if (values.ContainsKey("config.providers") && value.Contains("${", StringComparison.Ordinal))
                throw Invalid($"{name} refers to a config provider, which is not supported; set the value itself");
            return value;
        }

        return null;
    }

    public bool Has(string name, string value) => string.Equals(Find(name), value, StringComparison.OrdinalIgnoreCase);

    public static ConnectionException Invalid(string problem, Exception? cause = null) =>
        new(ConnectionFailure.InvalidConnection, problem, cause);
}
