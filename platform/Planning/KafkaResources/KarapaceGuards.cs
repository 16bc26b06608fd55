using GitOpsKafka.Platform.Rendering.Karapace;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.RestProxies;

namespace GitOpsKafka.Platform.Planning.KafkaResources;

/// <summary>Why a schema registry, its schemas or a REST proxy cannot be had as they are stored: the webhook may have been away, or the rule is younger.</summary>
internal static class KarapaceGuards
{
    public static BlockReason? Blocked(KarapaceIdentity identity, KarapaceNeighbours neighbours) => neighbours.ListenerFor(identity) is null
        ? new BlockReason("NoListener", $"{neighbours.Cluster.Key} has no internal listener that takes {Account(identity, neighbours)}; add one, or give spec.userRef another user")
        : NotServed(identity.Resource, new KnownNeighbours(new Resource?[] { neighbours.Cluster, neighbours.User, neighbours.Registry }.OfType<Resource>(), isComplete: false));

    public static BlockReason? NotServed(Resource resource, INeighbours neighbours)
    {
        var broken = Rule.Judge(KarapaceRules.All, new RuleInput(null, resource, neighbours)).Select(violation => violation.ToString()).Order(StringComparer.Ordinal).ToList();
        return broken.Count == 0 ? null : new BlockReason(nameof(NotServed), string.Join("; ", broken));
    }

    private static string Account(KarapaceIdentity identity, KarapaceNeighbours neighbours) =>
        identity.PassesClientsOn ? "clients with a password" : neighbours.User is { Spec.Authentication: not null } user ? $"{user.Key}" : "clients without authentication";
}
