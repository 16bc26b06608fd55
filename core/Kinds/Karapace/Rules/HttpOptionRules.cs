using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Karapace.Rules;

/// <summary>
/// RP-132, RP-133 and RP-134: options of a RestProxy or SchemaRegistry that would be ignored, or that the API server
/// would reject. Unlike <see cref="KarapaceRules"/>, they never block a resource that is live.
/// </summary>
internal static class HttpOptionRules
{
    private static readonly FieldPath ExposePath = FieldPath.Spec.Field("expose");

    public static IEnumerable<Rule> All { get; } =
    [
        HttpServiceRule.Deny(
            "RP-132",
            "The options in spec.expose are valid and match its type",
            "Without a host there is no Ingress, and only a load balancer restricts the sources of connections.",
            (service, _) => service.Spec.Expose is { } exposure ? CheckExposure(exposure) : []
        ),
        Rule.Transition<Resource>(
                "RP-133",
                Severity.Deny,
                "The load balancer class is immutable",
                "Kubernetes cannot move a load balancer from one controller to another.",
                (old, resource, _) => CheckClassUnchanged(old, SpecOf(resource).Expose)
            )
            .For(RestProxy.KindName, SchemaRegistry.KindName),
        HttpServiceRule.Deny(
            "RP-134",
            "No option is set that this kind ignores",
            "A REST proxy has no list of users, and Karapace has no JMX exporter.",
            (service, _) => CheckIgnoredOptions(service.Spec)
        ),
    ];

    private static HttpService SpecOf(Resource resource) => KarapaceIdentity.Of(resource)!.Spec;

    private static IEnumerable<Finding> CheckExposure(HttpExposure exposure)
    {
        if (exposure is { Type: HttpExposureType.Ingress, Host: null })
            yield return Finding.Required(ExposePath.Field("host"), "must be set for the type ingress");
        if (exposure is { Type: HttpExposureType.Ingress, Host: { } host } && !IsIngressHost(host))
            yield return Finding.Invalid(ExposePath.Field("host"), Print.Value(host), "must be a lowercase DNS name");
        if (exposure is { Type: HttpExposureType.NodePort, Class: not null })
            yield return Finding.Forbidden(ExposePath.Field("class"), "does not apply to the type nodeport; remove it");
        if (exposure is { Type: not HttpExposureType.LoadBalancer, SourceRanges.Count: > 0 })
        {
            yield return Finding.Forbidden(
                ExposePath.Field("sourceRanges"),
                "would not restrict any client; remove it, or use the type loadbalancer"
            );
        }

        foreach (var finding in ServiceCheck.CheckSourceRanges(exposure.SourceRanges, ExposePath.Field("sourceRanges")))
            yield return finding;
    }

    private static bool IsIngressHost(string host) =>
        ServiceCheck.IsHostName(host.StartsWith("*.", StringComparison.Ordinal) ? host[2..] : host);

    private static IEnumerable<Finding> CheckClassUnchanged(Resource live, HttpExposure? exposure)
    {
        // A change of the class that was admitted without this rule cannot complete, so its revert must be allowed.
        var actualClass = (live as SchemaRegistry)?.Status?.LoadBalancerClass
            ?? (live as RestProxy)?.Status?.LoadBalancerClass;
        if (actualClass == (exposure?.Class ?? ""))
            yield break;

        var old = SpecOf(live).Expose;
        if (old?.Type == HttpExposureType.LoadBalancer && exposure?.Type == old.Type && exposure.Class != old.Class)
        {
            yield return Finding.Forbidden(
                ExposePath.Field("class"),
                "is immutable; remove spec.expose in one commit, and add it with the new class in the next"
            );
        }
    }

    private static IEnumerable<Finding> CheckIgnoredOptions(HttpService spec)
    {
        if (spec is RestProxySpec { Authentication: { Type: HttpAuthenticationType.Kafka, Users: not null } })
        {
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("authentication").Field("users"),
                "limits nothing, because every KafkaUser with a password can log in; remove it"
            );
        }

        if (spec.Metrics is { } metrics && metrics != new Metrics())
        {
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("metrics"),
                "has no effect, because Karapace serves /metrics on its own port; remove it"
            );
        }
    }
}
