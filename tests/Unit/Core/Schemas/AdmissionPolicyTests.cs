using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Tests.Unit.Core.Schemas;

public sealed class AdmissionPolicyTests
{
    private static readonly string Policies = AdmissionPolicies.Write();

    [Theory]
    [InlineData(
        "(!has(object.spec.zookeeper) || !has(object.spec.controllers)) || request.operation == 'UPDATE' && "
            + "!(!has(oldObject.spec.zookeeper) || !has(oldObject.spec.controllers))"
    )]
    [InlineData(
        "object.spec.?internalTls.orValue(false) == oldObject.spec.?internalTls.orValue(false) || "
            + "!has(object.spec.zookeeper) && !has(oldObject.spec.zookeeper)"
    )]
    [InlineData("!has(oldObject.spec.deletionProtection) || !oldObject.spec.deletionProtection")]
    public void Expression_uses_the_objects_that_the_operation_provides(string expression) =>
        Assert.Contains(ToYaml("expression", expression), Policies);

    [Fact]
    public void Policy_message_matches_the_webhook_message() =>
        Assert.Contains(
            ToYaml("message", "spec.deletionProtection: Forbidden: set it to false before deleting [GEN-07]"),
            Policies
        );

    [Fact]
    public void Every_policy_has_a_binding() =>
        Assert.Equal(
            Policies.Split("kind: ValidatingAdmissionPolicy\n").Length,
            Policies.Split("kind: ValidatingAdmissionPolicyBinding\n").Length
        );

    /// <summary>No CEL transition rule of another kind allows reverting a change that was never applied.</summary>
    [Fact]
    public void Transition_policies_of_clusters_and_topics_allow_reverting_a_blocked_change() =>
        Assert.Equal(
            ["name: kafkaclusters-transition.gitopskafka.io", "name: kafkatopics-transition.gitopskafka.io"],
            Policies
                .Split("---\n")
                .Where(policy => policy.Contains("- name: nothing-to-undo\n"))
                .Select(policy => policy.Split('\n')[3].Trim())
        );

    private static string ToYaml(string field, string text) =>
        YamlText.Write(JsonSerializer.SerializeToElement(new Dictionary<string, string> { [field] = text }));
}
