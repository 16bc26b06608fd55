namespace GitOpsKafka.Core.Kinds.Users.Rotations;

/// <summary>The access that the names of a user must have at one point of a rotation. Immutable.</summary>
/// <param name="Granted">The names that must have the user's ACLs and quotas. All others must have none.</param>
/// <param name="PasswordHolders">The names that keep their password. All others must have none.</param>
public sealed record RotationAccess(
    KafkaUser User,
    IReadOnlySet<string> Granted,
    IReadOnlyList<string?> PasswordHolders
)
{
    /// <summary>Names that must lose their access although the status does not list them.</summary>
    public IReadOnlyList<string> Unlisted { get; init; } = [];

    /// <summary>Returns the effects that give one name its access. They never set a password.</summary>
    public IEnumerable<Effect> Plan(string name, UserView view)
    {
        var usesPasswords = User.Spec.Authentication?.Type is ListenerAuthenticationType.ScramSha512;
        if (view.Iterations is not null && !(usesPasswords && PasswordHolders.Contains(name)))
            yield return new UserEffect.TakePassword(name);
        var desired = Granted.Contains(name) ? User : User with { Spec = User.Spec with { Acls = [], Quotas = null } };
        foreach (var effect in UserPlanning.PlanPermissions(RotationNames.Rename(desired, name), view))
            yield return effect;
    }
}
