namespace GitOpsKafka.Core.Kinds.Karapace.RestProxies.Rules;

/// <summary>RP-03 and RP-06: validates who can access a RestProxy and how requests are routed to its pods.</summary>
internal static class ProxyAccessRules
{
    private const string AuthenticationRequired =
        "would expose the cluster without authentication; set spec.authentication or require client certificates";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<RestProxy>(
                "RP-03",
                Severity.Deny,
                "An exposed proxy authenticates its clients and uses TLS",
                "Without authentication, anyone who can reach the proxy can read and write with its permissions. "
                    + "Without TLS, passwords and records are sent in clear text.",
                CheckExposureIsSecure
            )
            .InPolicy(
                new CelConstraint(
                    "spec.expose",
                    "!has(self.spec.expose) || self.spec.?authentication.?type.orValue('none') != 'none' || "
                        + "has(self.spec.tls) && self.spec.tls.clientCertificates == 'required'",
                    FieldErrorType.Forbidden,
                    AuthenticationRequired
                )
            ),
        Rule.State<RestProxy>(
            "RP-06",
            Severity.Warn,
            "A proxy with several replicas uses session affinity",
            "A consumer instance exists only in the pod that created it, so requests that reach another pod fail.",
            CheckSessionAffinity
        ),
    ];

    private static IEnumerable<Finding> CheckExposureIsSecure(RestProxy proxy, RuleInput input)
    {
        var path = FieldPath.Spec.Field("expose");
        if (proxy.Spec is { Expose: not null, IsAnonymous: true })
            yield return Finding.Forbidden(path, AuthenticationRequired);
        else if (proxy.Spec is { Expose: not null, Tls: null })
            yield return Finding
                .FieldRemark(path, "sends passwords and records over the network in clear text; set spec.tls")
                .AsWarning();
    }

    private static IEnumerable<Finding> CheckSessionAffinity(RestProxy proxy, RuleInput input)
    {
        if (proxy.Spec is { Replicas: > 1, SessionAffinity: false })
            yield return Finding.Remark(
                FieldPath.Spec.Field("sessionAffinity"),
                $"consumer requests can reach the wrong one of {proxy.Spec.Replicas} replicas; "
                    + "set spec.sessionAffinity to true"
            );
    }
}
