using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Rules;

namespace GitOpsKafka.Core.Kinds.Karapace;

/// <summary>
/// Blocks a schema registry, schema or REST proxy that cannot run as specified. Such a resource can exist if the
/// webhook was unavailable or the rule is newer than the resource.
/// </summary>
internal static class KarapaceGuards
{
    public static BlockReason? Check(KarapaceIdentity identity, KarapaceRelatedResources related) =>
        related.ListenerFor(identity) is null
            ? new BlockReason(
                "NoListener",
                $"{related.Cluster.Key} has no internal listener that accepts "
                    + $"{DescribeClients(identity, related)}; add a matching listener, or set spec.userRef "
                    + "to another user"
            )
            : NotServed(
                KarapaceRules.All,
                identity.Resource,
                new RelatedResourceSet(
                    new Resource?[] { related.Cluster, related.User, related.Registry }.OfType<Resource>(),
                    isComplete: false
                )
            );

    public static BlockReason? NotServed(IEnumerable<Rule> rules, Resource resource, IRelatedResources related)
    {
        var violations = Rule.Evaluate(rules, new RuleInput(null, resource, related))
            .Select(violation => violation.ToString())
            .Order(StringComparer.Ordinal)
            .ToList();
        return violations.Count == 0 ? null : new BlockReason(nameof(NotServed), string.Join("; ", violations));
    }

    private static string DescribeClients(KarapaceIdentity identity, KarapaceRelatedResources related) =>
        identity.ForwardsClientCredentials ? "clients with a password"
        : related.User is { Spec.Authentication: not null } user ? $"{user.Key}"
        : "clients without authentication";
}
