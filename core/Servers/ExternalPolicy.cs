using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Servers;

/// <summary>The resource of a server that GitOpsKafka does not run.</summary>
internal interface IExternalServer
{
    ExternalPolicy CreatePolicy();
}

/// <summary>The policy of a server that GitOpsKafka does not run. See decision 0058. Immutable.</summary>
internal sealed class ExternalPolicy : ServerPolicy
{
    public ExternalPolicy(ManagementMode mode, bool allowDeletion)
    {
        IsReadOnly = mode == ManagementMode.Observe;
        AllowsDeletion = allowDeletion && !IsReadOnly;
        HasOtherOwners = KeepsUndeclared = HasLimitedAccess = MayIgnoreWrites = BacksOffRejections = true;
        AllowsReplicaMoves = HasManagedSecurity = MountsSecrets = false;
    }

    public static ExternalPolicy Unknown { get; } =
        new(ManagementMode.Manage, allowDeletion: false) { IsKnown = false, Precondition = "exist and be readable" };

    /// <summary>The server in messages.</summary>
    public string Noun { get; init; } = "Kafka";

    /// <summary>The generation whose connection was last checked; null before the first check.</summary>
    public long? CheckedGeneration { get; init; }

    /// <summary>Returns the start of a sentence that says why a name is not owned, or null if it is.</summary>
    public Func<DestructibleType?, string, string?> ExplainForeignName { get; init; } = (_, _) => null;

    /// <summary>Returns whether GitOpsKafka needs an object for its own access.</summary>
    public Func<DestructibleType?, string, bool> IsIndispensable { get; init; } = (_, _) => false;

    public override BlockReason? CheckOwnership(Resource resource)
    {
        var kind = ResourceKinds.Of(resource);
        return ExplainForeignName(kind.Deletion.Destroys, Declarations.NameOf(resource)!) is { } problem
            ? new BlockReason(
                ExternalReasons.NotOwned,
                $"{problem} of {resource.TryParentKey()}; add a prefix there, or remove this resource"
            )
            : null;
    }

    public override bool MayDelete(Resource? resource)
    {
        if (!AllowsDeletion || resource is not IServerObject { AdoptedName: { } name })
            return false;
        var type = ResourceKinds.Of(resource).Deletion.Destroys;
        if (type == DestructibleType.Credential && Provider.IgnoresAclWrites())
            return false;
        return ExplainForeignName(type, name) is null && !IsIndispensable(type, name);
    }

    internal override Change? Plan(ResourceDifference difference, Comparison comparison) =>
        new ExternalPlanning(difference, this).Plan(IsKnown ? comparison : Comparison.Unknown);
}
