namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>KU-30, KU-31 and KU-50: validates a KafkaUser whose credentials exist elsewhere.</summary>
internal static class PrincipalRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaUser>(
            "KU-30",
            Severity.Deny,
            "A principal has only ACLs and, if it is a user, quotas",
            "The principal replaces userName, and GitOpsKafka issues no credential for it. "
                + "Kafka has quotas only for principals of the type User.",
            CheckFields
        ),
        Rule.Transition<KafkaUser>(
            "KU-31",
            Severity.Deny,
            "The principal is immutable",
            "The ACLs of the old principal would no longer be managed.",
            (old, user, _) =>
                old.Spec.Principal == user.Spec.Principal
                    ? []
                    : [Finding.Forbidden(FieldPath.Spec.Field("principal"), "is immutable; create a new KafkaUser")]
        ),
        Rule.State<KafkaUser>(
            "KU-50",
            Severity.Deny,
            "A client of an OAuth or custom listener is declared as a principal",
            "Another system issues its credentials, so GitOpsKafka has none to generate.",
            CheckCredentialIsIssued
        ),
    ];

    private static IEnumerable<Finding> CheckCredentialIsIssued(KafkaUser user, RuleInput input)
    {
        if (user.Spec.Authentication?.Type is ListenerAuthenticationType.OAuth)
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("authentication"),
                "GitOpsKafka issues no tokens; remove this field, and set principal to User:NAME with the token's "
                    + "user name"
            );
        if (user.Spec.Authentication?.Type is ListenerAuthenticationType.Custom)
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("authentication"),
                "GitOpsKafka issues no custom credentials; remove this field, and set principal to User:NAME"
            );
    }

    private static IEnumerable<Finding> CheckFields(KafkaUser user, RuleInput input)
    {
        if (user.Spec.Principal is not { } principal)
            yield break;

        const string Exclusive = "cannot be combined with principal; remove one of them";
        if (user.Spec.UserName is not null)
            yield return Finding.Forbidden(FieldPath.Spec.Field("userName"), Exclusive);
        if (user.Spec.Authentication is not null)
            yield return Finding.Forbidden(FieldPath.Spec.Field("authentication"), Exclusive);
        if (user.Spec.Quotas is not null && !KafkaPrincipal.IsUser(principal))
            yield return Finding.Forbidden(FieldPath.Spec.Field("quotas"), "requires a principal of the type User");
    }
}
