using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Servers;

/// <summary>
/// What a server allows the resources that are applied in it. The parent supplies this value, so the planner and the
/// controller of a kind serve all kinds of parents. The defaults describe a server that GitOpsKafka runs, and
/// <see cref="ExternalPolicy"/> describes the others. Immutable.
/// </summary>
public class ServerPolicy
{
    private static readonly ConditionalWeakTable<IExternalServer, ExternalPolicy> ByServer = [];

    private protected ServerPolicy() { }

    /// <summary>The policy of every server that GitOpsKafka runs.</summary>
    public static ServerPolicy Own { get; } = new();

    /// <summary>Whether the policy is complete. Otherwise the resource of the server must be read first.</summary>
    public bool IsKnown { get; internal init; } = true;

    /// <summary>What the resource of the server must do before a worker relies on the policy, or null.</summary>
    public string? Precondition { get; internal init; }

    /// <summary>Whether the mode is Observe.</summary>
    public bool IsReadOnly { get; internal init; }

    public bool AllowsDeletion { get; internal init; } = true;

    /// <summary>Whether an object can belong to someone else until a resource has adopted it.</summary>
    public bool HasOtherOwners { get; private protected init; }

    /// <summary>Whether a value that the manifest omits is left alone, instead of returning to its default.</summary>
    public bool KeepsUndeclared { get; private protected init; }

    /// <summary>Whether the server may refuse some reads, or omit objects from a list.</summary>
    public bool HasLimitedAccess { get; private protected init; }

    /// <summary>Whether the server may accept a write and discard it.</summary>
    public bool MayIgnoreWrites { get; private protected init; }

    /// <summary>Whether a rejected request is repeated only after a delay.</summary>
    public bool BacksOffRejections { get; private protected init; }

    public bool AllowsReplicaMoves { get; private protected init; } = true;

    /// <summary>Whether GitOpsKafka configures the CAs, the super users and the authorizer of the server.</summary>
    public bool HasManagedSecurity { get; private protected init; } = true;

    /// <summary>Whether the server has Kubernetes Secrets as files, to which a configuration can refer.</summary>
    public bool MountsSecrets { get; private protected init; } = true;

    /// <summary>The service whose limits apply.</summary>
    public KafkaProvider Provider { get; internal init; }

    /// <summary>Returns whether others run the server. Only code that connects to a server should need this.</summary>
    public static bool IsExternal(ResourceKey? server) => !ForKindOf(server).IsKnown;

    /// <summary>Returns as much of the policy as follows from the kind of the server.</summary>
    public static ServerPolicy ForKindOf(ResourceKey? server) => ForKind(server?.Kind);

    /// <inheritdoc cref="ForKindOf"/>
    public static ServerPolicy ForKind(string? kind) =>
        ResourceKinds.Find(kind ?? "")?.ClrType.IsAssignableTo(typeof(IExternalServer)) == true
            ? ExternalPolicy.Unknown
            : Own;

    /// <summary>Returns the policy of a live server, which may be missing, unreadable or not observed.</summary>
    public static ServerPolicy Of(ResourceKey server, ObservedState observed)
    {
        var policy = ForKindOf(server);
        return
            !policy.IsKnown
            && IsObserved(server, observed)
            && new LiveRelatedResources(observed).Find(server) is { } live
            ? Of(live)
            : policy;
    }

    /// <summary>Returns the same instance for each call with the same resource.</summary>
    public static ServerPolicy Of(Resource? server) =>
        server is IExternalServer external ? ByServer.GetValue(external, resource => resource.CreatePolicy()) : Own;

    /// <summary>Returns why the name of a resource is not one that GitOpsKafka may manage, or null.</summary>
    public virtual BlockReason? CheckOwnership(Resource resource) => null;

    /// <summary>Returns whether a resource may manage its name, and so may learn about it.</summary>
    /// <param name="observed">Must contain the kinds of the resource and of its server.</param>
    public bool Admits(Resource resource, ObservedState observed) =>
        IsKnown
        && CheckOwnership(resource) is null
        && (
            !TenantAccess.IsTenantResource(resource)
            || (
                new LiveRelatedResources(observed).FindForeignCluster(resource) is { } server
                && TenantAccess.CheckOwnership(resource, server, observed) is null
            )
        );

    /// <summary>Returns whether the deletion of a live resource may delete its object on the server.</summary>
    /// <param name="resource">Null if it is unreadable.</param>
    public virtual bool MayDelete(Resource? resource) => true;

    /// <summary>
    /// Returns whether the deletion of a resource leaves its object on the server. It returns false if the kind of the
    /// server was not observed, so the worker checks the policy before it deletes the object.
    /// </summary>
    internal static bool KeepsObjectOf(Resource resource, ObservedState observed) =>
        resource.TryParentKey() is { } server
        && IsObserved(server, observed)
        && !Of(server, observed).MayDelete(resource);

    /// <summary>Turns the comparison of a resource with its object into a change, or null if it needs none.</summary>
    internal virtual Change? Plan(ResourceDifference difference, Comparison comparison)
    {
        var block = comparison.Exclusion ?? comparison.Block;
        if (!difference.MustApply && block is null && comparison is { Effects.IsEmpty: true, IsStatusOutdated: false })
            return null;
        // Each request and each period without the server counts as a separate occurrence.
        var occurrences = comparison.Occurrences
            ?? [.. new[] { difference.ClusterMissingSince, comparison.Rotation }.OfType<string>()];
        var drift = ExternalDifferences.None.With(comparison.Deltas) with { Versions = occurrences };
        return difference.ToChange(comparison.Effects, drift, block);
    }

    private static bool IsObserved(ResourceKey server, ObservedState observed) =>
        ResourceKinds.Find(server.Kind) is { } kind && observed.Objects.ContainsKey(kind.Type);
}
