using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>KU-01, KU-04, KU-05, KU-06, KU-16 and KU-33: validates how a KafkaUser authenticates.</summary>
internal static class CredentialRules
{
    /// <summary>The consent to a certificate that keeps its access, which no other type needs.</summary>
    public const string KeepCertificate = ",keep-certificate";

    /// <summary>The start of the result that approves a change of type. The new type or <c>none</c> follows.</summary>
    private const string ResultPrefix = "authentication=";

    private const int MinIterations = 4096;

    private const int MaxIterations = 16_384;

    private const string ConfirmationRequired =
        "changing the type revokes a password, but only another spec.userName ends the access of a certificate; "
        + "to approve it, set the annotation ";

    private const string MustBeSetTogether = "validityDays and renewalDays must be set together";

    private const string LessThanValidity = "must be less than validityDays ";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaUser>(
            "KU-01",
            Severity.Deny,
            "A listener of the cluster supports the user's authentication type",
            "The user could not authenticate on any listener.",
            CheckListenerSupportsType
        ),
        Rule.State<KafkaUser>(
                "KU-04",
                Severity.Deny,
                "SCRAM iterations are between 4096 and 16384",
                "Kafka rejects other iteration counts. The field applies only to the type scram-sha-512.",
                (user, _) => CheckAuthentication(user, CheckIterations)
            )
            .InPolicy(ScramOnlyConstraint("iterations")),
        Rule.State<KafkaUser>(
                "KU-05",
                Severity.Deny,
                "A password reference has a Secret name and a key",
                "The worker cannot read the password without both. The field applies only to the type scram-sha-512.",
                (user, _) => CheckAuthentication(user, CheckPassword)
            )
            .InPolicy(ScramOnlyConstraint("password")),
        Rule.State<KafkaUser>(
                "KU-06",
                Severity.Deny,
                "Certificates are renewed before they expire",
                "Unless renewalDays is less than validityDays, a new certificate is immediately due for renewal. "
                    + "The two fields must be set together, and only for the type mtls.",
                (user, _) => CheckAuthentication(user, CheckRenewal)
            )
            .InSchema(
                Constraint(
                    "validityDays",
                    "self.type == 'mtls' || !has(self.validityDays)",
                    FieldErrorType.Forbidden,
                    RequiresType(ListenerAuthenticationType.Mtls)
                ),
                Constraint(
                    "renewalDays",
                    "self.type == 'mtls' || !has(self.renewalDays)",
                    FieldErrorType.Forbidden,
                    RequiresType(ListenerAuthenticationType.Mtls)
                ),
                Constraint(
                    "validityDays",
                    "self.type != 'mtls' || has(self.validityDays) || !has(self.renewalDays)",
                    FieldErrorType.Required,
                    MustBeSetTogether
                ),
                Constraint(
                    "renewalDays",
                    "self.type != 'mtls' || has(self.renewalDays) || !has(self.validityDays)",
                    FieldErrorType.Required,
                    MustBeSetTogether
                ),
                Constraint(
                    "renewalDays",
                    "self.type != 'mtls' || !has(self.validityDays) || !has(self.renewalDays) || "
                        + "self.renewalDays < self.validityDays",
                    FieldErrorType.Invalid,
                    $"{LessThanValidity}%d"
                ) with
                {
                    Value = "self.validityDays",
                }
            ),
        Rule.Transition<KafkaUser>(
                "KU-16",
                Severity.Deny,
                "A change of authentication type has an approval",
                "Clients that still use the old password can no longer connect. Kafka cannot revoke a certificate, so "
                    + $"a change from mtls is denied unless the approved result ends with {KeepCertificate}.",
                CheckTypeChangeIsConfirmed
            )
            .InPolicy(
                new CelConstraint(
                    "spec.authentication.type",
                    $"!has(oldSelf.spec.authentication) || {TypeExpression("oldSelf")} == {TypeExpression("self")}"
                        + " || oldSelf.spec.authentication.type == 'scram-sha-512' && has(oldSelf.status)"
                        + " && !has(oldSelf.status.secret) && !has(oldSelf.status.passwordRevision)"
                        + $" || has(self.metadata.annotations) && '{MetadataKeys.Approve}' in "
                        + $"self.metadata.annotations && (' ' + self.metadata.annotations['{MetadataKeys.Approve}'])"
                        + $".contains(' {ResultPrefix}' + {ConfirmationExpression} + ' ')",
                    FieldErrorType.Forbidden,
                    ConfirmationRequired + Approval.LineFor($"{ResultPrefix}%s")
                )
                {
                    Value = ConfirmationExpression,
                }
            ),
        Rule.State<KafkaUser>(
            "KU-33",
            Severity.Deny,
            "GitOpsKafka issues only SCRAM passwords on an external cluster",
            "GitOpsKafka has no CA that the brokers of an external cluster trust.",
            CheckTypeCanBeIssued
        ),
    ];

    private static FieldPath AuthenticationPath => FieldPath.Spec.Field("authentication");

    private static string ConfirmationExpression =>
        $"({TypeExpression("self")} + ({TypeExpression("oldSelf")} == 'mtls' ? '{KeepCertificate}' : ''))";

    /// <summary>Returns the message for a change of type that is not confirmed, or null.</summary>
    /// <param name="now">Null if the end of the approval has been checked at admission.</param>
    public static string? FindMissingConfirmation(KafkaUser old, KafkaUser user, DateTimeOffset? now = null) =>
        FindTypeChange(old, user) is { } result
        && Approval.Of(user)?.Covers(result, now ?? DateTimeOffset.MinValue) != true
            ? ConfirmationRequired + Approval.LineFor(result)
            : null;

    /// <summary>Returns the result that approves another type of credential, or null if the user had none or keeps it.</summary>
    public static string? FindTypeChange(KafkaUser old, KafkaUser user) =>
        old.Spec.Authentication is { Type: var oldType } && TypeOf(old) != TypeOf(user)
            ? ResultPrefix + TypeOf(user) + (oldType == ListenerAuthenticationType.Mtls ? KeepCertificate : "")
            : null;

    public static bool IsTypeChange(string? result) => result?.Contains(ResultPrefix, StringComparison.Ordinal) == true;

    private static IEnumerable<Finding> CheckAuthentication(
        KafkaUser user,
        Func<UserAuthentication, IEnumerable<Finding>> check
    ) => user.Spec.Authentication is { } authentication ? check(authentication) : [];

    private static IEnumerable<Finding> CheckListenerSupportsType(KafkaUser user, RuleInput input)
    {
        if (
            user.Spec.Authentication
                is { Type: ListenerAuthenticationType.Mtls or ListenerAuthenticationType.ScramSha512 } authentication
            && input.Related.ClusterOf(user) is { } cluster
            && !ListenerRules
                .ListenersOf(cluster)
                .Any(entry => entry.Listener.Authentication?.Type == authentication.Type)
        )
        {
            yield return Finding.Invalid(
                AuthenticationPath.Field("type"),
                Print.Value(Print.EnumValue(authentication.Type)),
                $"no listener of cluster {Print.Value(cluster.Metadata.Name)} supports this type; "
                    + "use the type of an existing listener or add a listener"
            );
        }
    }

    private static IEnumerable<Finding> CheckIterations(UserAuthentication authentication)
    {
        if (authentication.Iterations is not { } iterations)
            yield break;
        if (authentication.Type != ListenerAuthenticationType.ScramSha512)
            yield return WrongType("iterations", ListenerAuthenticationType.ScramSha512);
        else if (iterations is < MinIterations or > MaxIterations)
            yield return Finding.Invalid(
                AuthenticationPath.Field("iterations"),
                iterations,
                $"must be between {MinIterations} and {MaxIterations}"
            );
    }

    private static IEnumerable<Finding> CheckPassword(UserAuthentication authentication)
    {
        if (authentication.Password is not { SecretKeyRef: var secret })
            yield break;
        var path = AuthenticationPath.Field("password").Field("secretKeyRef");
        if (authentication.Type != ListenerAuthenticationType.ScramSha512)
            yield return WrongType("password", ListenerAuthenticationType.ScramSha512);
        if (string.IsNullOrEmpty(secret.Name))
            yield return Finding.Required(path.Field("name"));
        if (string.IsNullOrEmpty(secret.Key))
            yield return Finding.Required(path.Field("key"));
    }

    private static IEnumerable<Finding> CheckRenewal(UserAuthentication authentication)
    {
        var (validity, renewal) = (authentication.ValidityDays, authentication.RenewalDays);
        if (authentication.Type != ListenerAuthenticationType.Mtls)
        {
            if (validity is not null)
                yield return WrongType("validityDays", ListenerAuthenticationType.Mtls);
            if (renewal is not null)
                yield return WrongType("renewalDays", ListenerAuthenticationType.Mtls);
        }
        else if (validity is null != renewal is null)
        {
            yield return Finding.Required(
                AuthenticationPath.Field(validity is null ? "validityDays" : "renewalDays"),
                MustBeSetTogether
            );
        }
        else if (renewal >= validity)
        {
            yield return Finding.Invalid(
                AuthenticationPath.Field("renewalDays"),
                $"{renewal}",
                $"{LessThanValidity}{validity}"
            );
        }
    }

    private static IEnumerable<Finding> CheckTypeChangeIsConfirmed(KafkaUser old, KafkaUser user, RuleInput input)
    {
        // A password that still waits for the approval of a takeover has no clients, and a revert must cancel it.
        var isUnissued =
            old is
            {
                Spec.Authentication.Type: ListenerAuthenticationType.ScramSha512,
                Status: { Secret: null, PasswordRevision: null }
            };
        if (!isUnissued && FindMissingConfirmation(old, user, input.Time) is { } message)
            yield return Finding.Forbidden(AuthenticationPath.Field("type"), message);
    }

    private static string TypeOf(KafkaUser user) =>
        user.Spec.Authentication is { Type: var type } ? Print.EnumValue(type) : "none";

    private static string TypeExpression(string user) =>
        $"(has({user}.spec.authentication) ? {user}.spec.authentication.type : 'none')";

    private static Finding WrongType(string field, ListenerAuthenticationType type) =>
        Finding.Forbidden(AuthenticationPath.Field(field), RequiresType(type));

    private static string RequiresType(ListenerAuthenticationType type) =>
        $"applies only to type {Print.EnumValue(type)}; remove it";

    private static CelConstraint ScramOnlyConstraint(string field) =>
        new(
            $"{AuthenticationPath}.{field}",
            $"!has(self.{AuthenticationPath}) || self.{AuthenticationPath}.type == 'scram-sha-512' || "
                + $"!has(self.{AuthenticationPath}.{field})",
            FieldErrorType.Forbidden,
            RequiresType(ListenerAuthenticationType.ScramSha512)
        );

    private static CelConstraint Constraint(string field, string expression, FieldErrorType type, string detail) =>
        new($"{AuthenticationPath}.{field}", expression, type, detail) { Scope = $"{AuthenticationPath}" };

    private static IEnumerable<Finding> CheckTypeCanBeIssued(KafkaUser user, RuleInput input)
    {
        if (
            !ServerPolicy.ForKindOf(user.TryParentKey()).HasManagedSecurity
            && user.Spec.Authentication is { Type: not ListenerAuthenticationType.ScramSha512 and var type }
        )
        {
            yield return Finding.Invalid(
                FieldPath.Spec.Field("authentication").Field("type"),
                Print.Value(Print.EnumValue(type)),
                "is not supported on an external cluster; use scram-sha-512, or replace authentication with principal"
            );
        }
    }
}
