using GitOpsKafka.Core.Kinds.Karapace;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class HttpOptionCases
{
    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "RP-132",
            Create(Exposed(new() { Type = HttpExposureType.Ingress })),
            "spec.expose.host: Required value: must be set for the type ingress",
            Create(Exposed(new() { Type = HttpExposureType.Ingress, Host = "schemas.example.com" }))
        ),
        Denies(
            "RP-132",
            Create(Exposed(new() { Type = HttpExposureType.Ingress, Host = "https://example.com" })),
            "spec.expose.host: Invalid value: \"https://example.com\": must be a lowercase DNS name",
            Create(Exposed(new() { Type = HttpExposureType.Ingress, Host = "*.example.com" }))
        ),
        Denies(
            "RP-132",
            Create(Exposed(new() { Type = HttpExposureType.NodePort, SourceRanges = ["10.0.0.0/8"] })),
            "spec.expose.sourceRanges: Forbidden: would not restrict any client; remove it, or use the type loadbalancer",
            Create(Exposed(LoadBalancerExposure with { SourceRanges = ["10.0.0.0/8"] }))
        ),
        Denies(
            "RP-132",
            Create(Exposed(LoadBalancerExposure with { SourceRanges = ["10.0.0.1"] })),
            "spec.expose.sourceRanges[0]: Invalid value: \"10.0.0.1\": "
                + "must be a CIDR block such as 10.0.0.0/8 or 2001:db8::/32",
            Create(Exposed(LoadBalancerExposure with { SourceRanges = ["10.0.0.1/32"] }))
        ),
        Denies(
            "RP-132",
            Create(Exposed(new() { Type = HttpExposureType.NodePort, Class = "metallb" })),
            "spec.expose.class: Forbidden: does not apply to the type nodeport; remove it",
            Create(Exposed(LoadBalancerExposure with { Class = "metallb" }))
        ),
        Denies(
            "RP-133",
            Update(Exposed(LoadBalancerExposure), Exposed(LoadBalancerExposure with { Class = "metallb" })),
            "spec.expose.class: Forbidden: is immutable; "
                + "remove spec.expose in one commit, and add it with the new class in the next",
            Update(Shop, Exposed(LoadBalancerExposure with { Class = "metallb" }))
        ),
        Denies(
            "RP-134",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Authentication = BasicAuthentication with { Type = HttpAuthenticationType.Kafka },
                    }
                )
            ),
            "spec.authentication.users: Forbidden: limits nothing, because every KafkaUser with a password can log in; remove it",
            Create(Partners.With(spec => spec with { Authentication = new() { Type = HttpAuthenticationType.Kafka } }))
        ),
        Denies(
            "RP-134",
            Create(Shop.With(spec => spec with { Metrics = new() { JmxExporterJar = "/opt/exporter.jar" } })),
            "spec.metrics: Forbidden: has no effect, because Karapace serves /metrics on its own port; remove it",
            Create(Shop.With(spec => spec with { Metrics = new() }))
        ),
    ];

    private static SchemaRegistry Exposed(HttpExposure exposure) => Shop.With(spec => spec with { Expose = exposure });
}
