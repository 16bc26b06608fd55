namespace GitOpsKafka.Tests.Integration.Policies;

/// <summary>A policy in the terms of the test, so that the oracle shares no code with the rules. Immutable.</summary>
/// <param name="Namespaces">The tenants that the policy covers; null for the scope All.</param>
internal sealed record GeneratedPolicy(string Name, bool Denies, string[]? Namespaces, bool AllowsExceptions)
{
    public const string Scratch = ".scratch-";

    public bool RequiresOwner { get; init; }

    /// <summary>Whether the requirements for topics exclude the names that contain <see cref="Scratch"/>.</summary>
    public bool ExcludesScratch { get; init; }

    public string? TopicPattern { get; init; }

    public Limit? Partitions { get; init; }

    public Limit? ReplicationFactor { get; init; }

    public IReadOnlyList<(string Key, Limit Limit)> Config { get; init; } = [];

    public long? StorageBudget { get; init; }

    public string? UserPattern { get; init; }

    public long? MaxProducerByteRate { get; init; }

    public long? MaxConsumerByteRate { get; init; }

    /// <summary>An operation that no ACL may allow on topics with the prefix, or on any topic if it is null.</summary>
    public (string Operation, string? Prefix)? ForbiddenAcl { get; init; }

    public bool Covers(GeneratedManifest manifest) => Namespaces?.Contains(manifest.Namespace) != false;

    public bool Selects(GeneratedManifest topic) =>
        !ExcludesScratch || !topic.Name.Contains(Scratch, StringComparison.Ordinal);

    public object ToSpec() =>
        new
        {
            name = Name,
            action = Denies ? "Deny" : "Warn",
            scope = Namespaces is null ? "All" : "Tenant",
            tenants = Namespaces is [_] ? Namespaces : null,
            allowExceptions = AllowsExceptions,
            requiredLabels = RequiresOwner ? new[] { "owner" } : null,
            topics = new
            {
                select = ExcludesScratch ? new { exclude = new[] { $"*{Scratch}*" } } : null,
                namePattern = TopicPattern,
                partitions = Partitions?.ToSpec(""),
                replicationFactor = ReplicationFactor?.ToSpec(""),
                config = Config.ToDictionary(entry => entry.Key, entry => entry.Limit.ToSpec(entry.Key)),
                storageBudget = WithUnit(".bytes", StorageBudget),
            },
            users = new
            {
                namePattern = UserPattern,
                maxQuotas = new
                {
                    producerByteRate = WithUnit(".bytes", MaxProducerByteRate),
                    consumerByteRate = WithUnit(".bytes", MaxConsumerByteRate),
                },
                forbiddenAcls = ForbiddenAcl is var (operation, prefix)
                    ? new[]
                    {
                        new
                        {
                            type = "topic",
                            operations = new[] { operation },
                            prefix,
                        },
                    }
                    : null,
            },
        };

    private static object? WithUnit(string key, long? value) =>
        value switch
        {
            null => null,
            _ when key.EndsWith(".ms", StringComparison.Ordinal) => $"{value / 3_600_000}h",
            _ when key.EndsWith(".bytes", StringComparison.Ordinal) => $"{value >> 20}Mi",
            _ => value,
        };

    /// <summary>Allowed values. Times are whole hours, and sizes are whole mebibytes.</summary>
    internal sealed record Limit(long? Min = null, long? Max = null, string[]? Values = null)
    {
        public bool Allows(string value)
        {
            if (Values is not null)
                return Array.Exists(Values, allowed => allowed.Split(',').ToHashSet().SetEquals(value.Split(',')));
            var number = value == "-1" ? long.MaxValue : long.Parse(value, CultureInfo.InvariantCulture);
            return number >= (Min ?? 0) && number <= (Max ?? long.MaxValue);
        }

        public object ToSpec(string key) =>
            new
            {
                min = WithUnit(key, Min),
                max = WithUnit(key, Max),
                values = Values,
            };
    }
}
