using static GitOpsKafka.Tests.Integration.Charts.RenderedObjects;

namespace GitOpsKafka.Tests.Integration.Charts;

/// <summary>Renders the chart with the console.</summary>
public sealed class ConsoleChartTests : IDisposable
{
    /// <summary>The values without which the console cannot be enabled.</summary>
    public const string RequiredValues = """
        console:
          enabled: true
          url: https://kafka.example.com:8443
          allowCleartext: true
          oidc: {issuerUrl: "https://id.example.com", clientId: console}
        """;

    private const string Name = "gitopskafka-console";

    private readonly HelmChart _chart = new();

    [SkippableFact]
    public async Task Options_reach_the_pod_the_ingress_and_the_network_policy()
    {
        var chart = await RenderAsync(
            """
            networkPolicy: {enabled: true, consoleFrom: [{podSelector: {}}], metricsFrom: [{namespaceSelector: {}}]}
            console:
              enabled: true
              url: https://kafka.example.com:8443
              replicas: 2
              secretName: login
              eventsSecretName: auditor
              certificateSecret: pods
              scratchSize: 2Gi
              tlsClusters: {streaming: [orders]}
              connectionSecrets: {payments: [legacy-admin]}
              service: {annotations: {c: d}}
              ingress: {enabled: true, className: nginx, tlsSecretName: tls, annotations: {a: b}}
              extraEnv: [{name: HTTPS_PROXY, value: "http://proxy:3128"}]
              oidc:
                issuerUrl: https://id.example.com
                clientId: "4711"
                publicClient: true
                clientAuthMethod: client_secret_basic
                scopes: [email, groups]
                usernameClaim: email
                usernamePrefix: "-"
                groupsClaim: groups
                groupsPrefix: "oidc:"
                groupsPattern: '^kafka-\d+'
                requiredClaims: {hd: example.com}
                caCertificate: "-----BEGIN CERTIFICATE-----\nAAAA\n"
            """
        );

        var variables = chart.Container("console")["env"]!
            .AsArray()
            .Select(entry => $"{entry!["name"]}={entry["value"]}");
        Assert.Equal(
            [
                "Oidc__CaCertificate=-----BEGIN CERTIFICATE-----\nAAAA\n",
                "Oidc__ClientAuthMethod=client_secret_basic",
                "Oidc__ClientId=4711",
                "Oidc__GroupsClaim=groups",
                @"Oidc__GroupsPattern=^kafka-\d+",
                "Oidc__GroupsPrefix=oidc:",
                "Oidc__IssuerUrl=https://id.example.com",
                "Oidc__RequiredClaims__hd=example.com",
                "Oidc__Scopes=email groups",
                "Oidc__UsernameClaim=email",
                "Oidc__UsernamePrefix=-",
            ],
            variables.Where(variable => variable.StartsWith("Oidc__", StringComparison.Ordinal))
        );
        Assert.Equal("http://proxy:3128", chart.Variable("console", "HTTPS_PROXY"));
        AssertIs("'https://kafka.example.com:8443'", chart.Settings["Console__Url"]);
        var volumes = chart.Pod("console")["volumes"];
        AssertIs("login", Named(volumes, "console")!["secret"]!["secretName"]);
        AssertIs("auditor", Named(volumes, "bus")!["secret"]!["secretName"]);
        AssertIs("{sizeLimit: 2Gi}", Named(volumes, "data")!["emptyDir"]);
        AssertIs("1", chart.Get("PodDisruptionBudget", Name)["spec"]!["maxUnavailable"]);
        AssertIs("{c: d}", chart.Get("Service", Name)["metadata"]!["annotations"]);
        AssertIs("{path: /readyz, port: web, scheme: HTTPS}", chart.Container("console")["readinessProbe"]!["httpGet"]);
        AssertIs("pods", Named(volumes, "certificate")!["secret"]!["secretName"]);
        var folder = Named(chart.Container("console")["volumeMounts"], "certificate")!["mountPath"];
        Assert.Equal($"{folder}/tls.key", chart.Variable("console", "Console__KeyFile"));
        AssertIs("443", Named(chart.Get("Service", Name)["spec"]!["ports"], "https")!["port"]);
        var ingress = chart.Get("Ingress", Name)["spec"]!;
        AssertIs("{name: https}", ingress["rules"]![0]!["http"]!["paths"]![0]!["backend"]!["service"]!["port"]);
        AssertIs("[{hosts: [kafka.example.com], secretName: tls}]", ingress["tls"]);
        AssertIs("kafka.example.com", ingress["rules"]![0]!["host"]);
        AssertIs("nginx", ingress["ingressClassName"]);
        AssertIs(
            """
            [{from: [{namespaceSelector: {}}], ports: [{port: 8081, protocol: TCP}]},
            {from: [{podSelector: {}}], ports: [{port: 8080, protocol: TCP}]}]
            """,
            chart.Get("NetworkPolicy", Name)["spec"]!["ingress"]
        );
        var certificates = chart.Get("Role", $"{Name}-certificates");
        AssertIs("streaming", certificates["metadata"]!["namespace"]);
        AssertIs(
            """[{apiGroups: [""], resources: [secrets], resourceNames: [orders-operator-certs], verbs: [get]}]""",
            certificates["rules"]
        );
        var connections = chart.Get("Role", $"{Name}-connections");
        AssertIs("payments", connections["metadata"]!["namespace"]);
        AssertIs(
            """[{apiGroups: [""], resources: [secrets], resourceNames: [legacy-admin], verbs: [get]}]""",
            connections["rules"]
        );
    }

    [SkippableTheory]
    [InlineData("route.openshift.io/v1", "{route.openshift.io/termination: edge}", "null")]
    [InlineData("example.com/v1", "null", "[{hosts: [kafka.example.com]}]")]
    public async Task Ingress_without_a_Secret_suits_the_router_of_OpenShift(string api, string annotations, string tls)
    {
        string[] flags =
        [
            "--set=crds.install=false,console.ingress.enabled=true,networkPolicy.enabled=false",
            $"--api-versions={api}",
        ];

        var ingress = (await _chart.RenderAsync(RequiredValues, flags)).Get("Ingress", Name);

        AssertIs(annotations, ingress["metadata"]!["annotations"]);
        AssertIs(tls, ingress["spec"]!["tls"]);
    }

    [SkippableFact]
    public async Task Console_may_read_how_to_connect_to_both_kinds_of_clusters()
    {
        var rules = (await RenderAsync(RequiredValues)).Get("ClusterRole", Name)["rules"]!.AsArray();

        var rule = rules.Single(rule => rule!["verbs"]!.AsArray().GetValues<string>().Contains("get"))!;
        AssertIs("[kafkaclusters, externalkafkaclusters]", rule["resources"]);
    }

    [SkippableFact]
    public async Task Console_is_absent_by_default_and_reads_no_Secret_for_an_external_topic()
    {
        var defaults = await RenderAsync("{}");
        var enabled = await RenderAsync(RequiredValues);

        Assert.All(defaults.All, item => Assert.DoesNotMatch("(?i)console", item.ToJsonString()));
        Assert.DoesNotMatch("secrets", enabled.Get("ClusterRole", Name).ToJsonString());
        Assert.DoesNotMatch("secrets", enabled.Get("Role", $"{Name}-audit").ToJsonString());
        AssertIs("gitopskafka-console-bus", Named(enabled.Pod("console")["volumes"], "bus")!["secret"]!["secretName"]);
        Assert.Empty(enabled.OfKind("Ingress"));
    }

    [SkippableTheory]
    [InlineData("console: {enabled: true, url: 'https://kafka.example.com'}", "needs an OIDC login")]
    [InlineData("console: {url: 'http://kafka.example.com'}", "/console/url")]
    [InlineData("console: {tlsClusters: {streaming: []}}", "/console/tlsClusters/streaming")]
    public async Task Unsafe_values_are_rejected(string values, string error)
    {
        var run = await _chart.TemplateAsync(values);

        Assert.Equal(1, run.ExitCode);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
    }

    [SkippableTheory]
    [InlineData("console.allowCleartext=false", "set console.certificateSecret")]
    [InlineData("console.eventsSecretName=gitopskafka-bus", "must differ from events.secretName")]
    [InlineData("console.ingress.enabled=true", "needs networkPolicy.consoleFrom")]
    [InlineData("monitoring.podMonitor.enabled=true", "needs networkPolicy.metricsFrom")]
    public async Task Value_that_would_expose_a_credential_or_be_blocked_is_rejected(string value, string error)
    {
        var run = await _chart.TemplateAsync(RequiredValues, $"--set={value}");

        Assert.Equal(1, run.ExitCode);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
    }

    public void Dispose() => _chart.Dispose();

    private Task<RenderedObjects> RenderAsync(string values) => _chart.RenderAsync(values, "--set=crds.install=false");
}
