using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Users;

/// <summary>Lists KafkaUsers. Thread-safe.</summary>
public sealed class UserListQuery(LiveResources resources)
    : ResourceListQuery<KafkaUser, UserColumns>(resources, KafkaUser.KindName)
{
    protected override IReadOnlyDictionary<string, Func<UserColumns, IComparable?>> SortKeys { get; } =
        new Dictionary<string, Func<UserColumns, IComparable?>>
        {
            ["authentication"] = user => user.Authentication,
            ["acls"] = user => user.Acls,
            ["expiry"] = user => user.CertificateExpiry,
        };

    protected override UserColumns Describe(Viewer viewer, KafkaUser resource, ResourceEntry entry) =>
        UserColumns.Of(resource);

    protected override string? SearchTextOf(KafkaUser resource) => resource.Spec.UserName;
}

/// <param name="Authentication">Null if GitOpsKafka manages no credential for the user.</param>
/// <param name="Acls">The number of ACLs in the manifest, counted for each operation as Kafka stores them.</param>
public sealed record UserColumns(
    string UserName,
    ListenerAuthenticationType? Authentication,
    int Acls,
    DateTimeOffset? CertificateExpiry
)
{
    internal static UserColumns Of(KafkaUser user) =>
        new(
            user.UserName,
            user.Spec.Authentication?.Type,
            user.Spec.Acls.Sum(acl => acl.Operations.Count),
            user.Status?.CertificateExpiry
        );
}
