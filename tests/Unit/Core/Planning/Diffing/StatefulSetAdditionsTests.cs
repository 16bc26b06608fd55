using static GitOpsKafka.Tests.Unit.Core.Planning.Diffing.Objects;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Diffing;

public sealed class StatefulSetAdditionsTests
{
    private const string OwnFields = """
        {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"kafka\"}": {".": {}, "f:name": {}, "f:env": {"k:{\"name\":\"A\"}": {".": {}, "f:name": {}}}}}}}}}
        """;

    private const string ForeignFields = """
        {"f:spec": {"f:replicas": {}, "f:template": {
          "f:metadata": {"f:annotations": {".": {}, "f:kubectl.kubernetes.io/restartedAt": {}}},
          "f:spec": {"f:containers": {"k:{\"name\":\"kafka\"}": {"f:env": {"k:{\"name\":\"X\"}": {".": {}, "f:name": {}, "f:value": {}}}}}}}}}
        """;

    private static readonly KubeObject Desired = StatefulSet(
        """{"template": {"spec": {"containers": [{"name": "kafka", "env": [{"name": "A"}]}]}}}"""
    );

    [Fact]
    public void Additions_are_the_template_fields_of_other_managers_except_the_restart_annotation() =>
        Assert.Equal(
            ["spec.template.spec.containers[name=kafka].env[name=X]"],
            StatefulSetAdditions
                .Of(Desired, Live(ManagedFieldsEntry("kubectl-set", "Update", ForeignFields)))
                .Select(delta => delta.Path)
        );

    [Fact]
    public void Own_and_unowned_fields_are_not_additions() =>
        Assert.Empty(StatefulSetAdditions.Of(Desired, Live(ManagedFieldsEntry("gitopskafka", "Apply", ForeignFields))));

    [Fact]
    public void Takeover_leaves_the_restart_annotation_and_fields_outside_the_template_to_their_managers()
    {
        var managers = StatefulSetTakeover.Of(
            Live(
                ManagedFieldsEntry("gitopskafka", "Apply", OwnFields),
                ManagedFieldsEntry("kubectl-set", "Update", ForeignFields),
                ManagedFieldsEntry(
                    "kubectl-edit",
                    "Update",
                    """{"f:spec": {"f:template": {"f:spec": {"f:hostNetwork": {}}}}}"""
                )
            )
        )!;

        Assert.Equal(["gitopskafka", "kubectl-set"], managers.Select(entry => entry!["manager"]!.GetValue<string>()));
        AssertOwns(
            """
            {"f:spec": {"f:template": {
              "f:metadata": {"f:annotations": {".": {}, "f:kubectl.kubernetes.io/restartedAt": {}}},
              "f:spec": {"f:hostNetwork": {}, "f:containers": {"k:{\"name\":\"kafka\"}": {".": {}, "f:name": {}, "f:env": {
                "k:{\"name\":\"A\"}": {".": {}, "f:name": {}}, "k:{\"name\":\"X\"}": {".": {}, "f:name": {}, "f:value": {}}}}}}}}}
            """,
            managers[0]
        );
        AssertOwns(
            """{"f:spec": {"f:replicas": {}, "f:template": {"f:metadata": {"f:annotations": {"f:kubectl.kubernetes.io/restartedAt": {}}}}}}""",
            managers[1]
        );
    }

    [Theory]
    [InlineData(
        "kubectl-patch",
        """{"f:spec": {"f:updateStrategy": {"f:type": {}, "f:rollingUpdate": {".": {}, "f:partition": {}}}}}"""
    )]
    [InlineData("helm", """{"f:spec": {"f:updateStrategy": {"f:type": {}}}}""")]
    public void Rolling_update_settings_are_taken_over_from_any_manager(string manager, string foreignFields)
    {
        var live = StatefulSet(
            """{"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 1}}, "template": {"spec": {"containers": [{"name": "kafka", "env": [{"name": "A"}]}]}}}""",
            ManagedFields(
                ManagedFieldsEntry("gitopskafka", "Apply", OwnFields),
                ManagedFieldsEntry(manager, "Update", foreignFields)
            )
        );

        Assert.Equal(
            ["spec.updateStrategy.rollingUpdate"],
            StatefulSetAdditions.Of(Desired, live).Select(delta => delta.Path)
        );
        var ownEntry = Assert.Single(StatefulSetTakeover.Of(live)!)!;
        Assert.Equal(
            """{"f:type":{},"f:rollingUpdate":{"f:partition":{}}}""",
            ownEntry["fieldsV1"]!["f:spec"]!["f:updateStrategy"]!.ToJsonString()
        );
    }

    private static void AssertOwns(string fields, JsonNode? entry) =>
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(fields), entry!["fieldsV1"]), entry.ToJsonString());

    private static KubeObject Live(params string[] managers) =>
        StatefulSet(
            """
            {"replicas": 5, "template": {
              "metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": "2026-01-01T00:00:00Z"}},
              "spec": {"dnsPolicy": "ClusterFirst", "containers": [{"name": "kafka", "env": [{"name": "A"}, {"name": "X", "value": "y"}]}]}}}
            """,
            ManagedFields(managers)
        );
}
