using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>
/// The configuration that a cluster's nodes start with: the value in <c>spec.config</c>, or else Kafka's default.
/// A value is null when it cannot be compared: the release does not have the setting, the value has the wrong type or
/// range (another rule reports that), or a config provider supplies it. Immutable.
/// </summary>
internal sealed class BrokerConfig(KafkaCluster cluster)
{
    private readonly KafkaVersion _catalog = cluster.VersionOrNewest();

    public KafkaCluster Cluster => cluster;

    /// <summary>The release in <c>spec.version</c>, or the newest known release if that is not a version.</summary>
    public Version Release =>
        Version.TryParse(cluster.Spec.Version, out var release) ? release : Version.Parse(_catalog.Text);

    public bool UsesZooKeeper => cluster.Spec.Zookeeper is not null;

    public bool IsTiered => IsTrue("remote.log.storage.system.enable");

    public bool IsSet(string name) => cluster.Settings().IsSet(name);

    /// <summary>Returns the value without the spaces around it.</summary>
    public string? Text(string name)
    {
        if (SettingTable.Find(SettingScope.Broker, _catalog, name) is not { } definition)
            return null;
        if (cluster.Settings().Text(name) is null)
            return definition.Default;
        var text = Literal(name);
        return text is not null && SettingCheck.Check(definition, Settings.Path(name), text) is null ? text : null;
    }

    /// <summary>Returns the value in <c>spec.config</c>, also for a setting that no catalog lists.</summary>
    public string? Literal(string name)
    {
        if (cluster.Settings().Text(name) is not { } text || Settings.HasControlCharacter(text))
            return null;
        var isProvided = text.Contains("${", StringComparison.Ordinal) && IsSet("config.providers");
        return isProvided ? null : text.Trim(' ');
    }

    public long? Number(string name) => ConfigValue.ParseNumber(Text(name));

    public bool IsTrue(string name) => string.Equals(Text(name), "true", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the entries of a list, including empty entries.</summary>
    public string[]? Items(string name) =>
        Text(name) switch
        {
            null => null,
            "" => [],
            var text => [.. text.Split(',').Select(item => item.Trim(' '))],
        };

    /// <summary>Names a setting with its value, for a message about another setting.</summary>
    public string Describe(string name) => $"{name} ({Text(name)}{(IsSet(name) ? "" : " by default")})";

    /// <summary>Creates a finding for the value of a setting.</summary>
    public Finding Invalid(string name, string detail) =>
        Finding.Invalid(Settings.Path(name), SecretSettings.Print(name, Literal(name) ?? Text(name) ?? ""), detail);
}
