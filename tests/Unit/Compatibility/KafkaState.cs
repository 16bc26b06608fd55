using System.Text.Json.Serialization;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>What Kafka, the registries and Connect reported, by resource key. Immutable.</summary>
internal sealed record KafkaState(
    Dictionary<string, ImmutableSortedDictionary<string, TopicView>> Topics,
    Dictionary<string, ImmutableSortedDictionary<string, UserView>> Users,
    Dictionary<string, RegistryView> Registries,
    Dictionary<string, ImmutableSortedDictionary<string, ConnectorView>> Connectors,
    Dictionary<string, MirrorConnectorViews>? Mirrors,
    Dictionary<string, GroupConfigsView>? Groups
)
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Web)
    {
        WriteIndented = true,
        IgnoreReadOnlyProperties = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter() },
    };

    public static KafkaState Of(ObservedState observed) =>
        new(
            ByName(observed.Topics),
            ByName(observed.Users),
            ByName(observed.Registries),
            ByName(observed.Connectors),
            ByName(observed.ViewsOf<MirrorConnectorViews>()),
            ByName(observed.ViewsOf<GroupConfigsView>())
        );

    public static KafkaState Read(string file) => JsonSerializer.Deserialize<KafkaState>(File.ReadAllText(file), Json)!;

    public ObservedState AddTo(ObservedState observed) =>
        observed
            .WithViews(ByKey(Topics))
            .WithViews(ByKey(Users))
            .WithViews(ByKey(Registries))
            .WithViews(ByKey(Connectors))
            .WithViews(ByKey(Mirrors ?? []))
            .WithViews(ByKey(Groups ?? []));

    public string ToJson() => JsonSerializer.Serialize(this, Json) + "\n";

    private static Dictionary<string, T> ByName<T>(ImmutableDictionary<ResourceKey, T> views) =>
        views.OrderBy(view => view.Key).ToDictionary(view => view.Key.ToString(), view => view.Value);

    private static ImmutableDictionary<ResourceKey, T> ByKey<T>(Dictionary<string, T> views) =>
        views.ToImmutableDictionary(view => ResourceKey.Parse(view.Key), view => view.Value);
}
