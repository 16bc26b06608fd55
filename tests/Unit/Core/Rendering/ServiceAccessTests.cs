using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Who may call a REST proxy, a schema registry and the API of Connect workers.</summary>
public sealed class ServiceAccessTests
{
    private const string User = "userRef: {name: checkout}";

    private const string ClientCertificates =
        "tls: {secretName: tls, clientCertificates: required, clientAuthorities: {secretKeyRef: {name: ca, key: ca.crt}}}";

    private const string Passwords =
        "tls: {secretName: tls}, authentication: {type: basic, users: {secretKeyRef: {name: users, key: users}}}";

    [Theory]
    [InlineData("RestProxy", "authentication: {type: none}")]
    [InlineData("SchemaRegistry", "authentication: {type: none}")]
    [InlineData("KafkaConnect", "restApi: {protection: networkPolicy}")]
    public void Declaring_the_current_access_changes_no_generated_object(string kind, string field) =>
        Assert.Equal(
            Render(kind, "").Select(generated => generated.Json.GetRawText()),
            Render(kind, field).Select(generated => generated.Json.GetRawText())
        );

    [Theory]
    [InlineData("{protection: networkPolicy}", 2)]
    [InlineData("{protection: networkPolicy, networkPolicyPeers: [{ipBlock: {cidr: 10.0.0.0/8}}]}", 3)]
    [InlineData("{protection: none}", null)]
    public void NetworkPolicy_admits_the_declared_callers_of_Connect(string access, int? peers)
    {
        var policy = Render("KafkaConnect", $"restApi: {access}")
            .Single(generated => generated.Key.Type == ResourceType.NetworkPolicies);

        var rule = Assert.Single(policy.At("spec", "ingress")!.Value.EnumerateArray());
        Assert.Equal(peers, rule.At("from")?.GetArrayLength());
    }

    [Theory]
    [InlineData("RestProxy", "authentication: {type: kafka}", "authentication: {type: none}", RiskClass.OpenAccess)]
    [InlineData(
        "KafkaConnect",
        "restApi: {protection: networkPolicy}",
        "restApi: {protection: none}",
        RiskClass.OpenAccess
    )]
    [InlineData(
        "KafkaConnect",
        "restApi: {protection: none}",
        "restApi: {protection: networkPolicy}",
        RiskClass.AccessLoss
    )]
    public void Change_of_the_callers_is_rated(string kind, string before, string after, RiskClass risk)
    {
        var hazards = ManifestRisks.Between(
            Service(kind, before).Value,
            Service(kind, after).Value,
            new World().Observed
        );

        Assert.Equal(risk, Assert.Single(hazards).Risk);
    }

    [Theory]
    [InlineData("RestProxy", "RP-140")]
    [InlineData("SchemaRegistry", "RP-140")]
    [InlineData("KafkaConnect", "CN-30")]
    public void Omission_is_valid_only_for_a_live_service(string kind, string rule)
    {
        var service = Service(kind, User);

        Assert.Contains(rule, Denials(null, service));
        Assert.DoesNotContain(rule, Denials(service, service));
    }

    [Theory]
    [InlineData("RestProxy", $"{User}, {ClientCertificates}", User, "RP-140")]
    [InlineData("RestProxy", User, "userRef: {name: admin}", "RP-140")]
    [InlineData("SchemaRegistry", $"{User}, {Passwords}", User, "RP-140")]
    [InlineData("KafkaConnect", $"{User}, restApi: {{protection: networkPolicy}}", User, "CN-30")]
    public void Live_service_cannot_drop_its_choice_or_lend_another_user(
        string kind,
        string before,
        string after,
        string rule
    ) => Assert.Contains(rule, Denials(Service(kind, before), Service(kind, after)));

    private static IEnumerable<string> Denials(DesiredResource? live, DesiredResource desired) =>
        RuleSet
            .Validate(new RuleInput(live?.Value, desired.Value, NoRelatedResources.Instance))
            .Denials.Select(denial => denial.RuleId);

    private static DesiredResource Service(string kind, string field) =>
        World.Desired(
            YamlFiles
                .Parse(
                    $"{{apiVersion: gitopskafka.io/v1alpha1, kind: {kind}, metadata: {{name: shop, namespace: streaming}}, "
                        + $"spec: {{clusterRef: {{name: orders}}, {field}}}}}"
                )
                .ToJsonString()
        );

    private static List<KubeObject> Render(string kind, string field)
    {
        var change = new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).PlanOf(Service(kind, field));
        List<KubeObject> generated =
        [
            .. change
                .Effects.OfType<Effect.ApplyObject>()
                .Select(apply => apply.Desired)
                .Where(desired => desired.Key.Type.Kind != kind),
        ];
        Assert.NotEmpty(generated);
        return generated;
    }
}
