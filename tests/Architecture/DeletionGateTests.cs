using GitOpsKafka.Tests.Architecture.ToyKind;
using GitOpsKafka.Tests.Architecture.ToyKind.Shortcuts;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>Enforces that no kind can destroy anything without the deletion gate.</summary>
public sealed class DeletionGateTests
{
    [Fact]
    public void Every_destructive_call_of_a_kind_passes_the_gate()
    {
        var violations = DeletionGateRule
            .FindViolations(typeof(DeletionGate).Assembly, type => !WorkerHost.Contains(type.Namespace))
            .Concat(FindViolationsBeside(typeof(Banner)))
            .ToList();

        Assert.True(violations.Count == 0, $"See \"Add a kind\" in CONTRIBUTING.md:\n{string.Join('\n', violations)}");
    }

    [Fact]
    public void Toy_kind_that_avoids_the_gate_is_reported() =>
        Assert.Equal(
            [
                "BannerShredder calls NoticeBoards.Remove without the deletion gate",
                "SubjectShredder calls HttpMethod.get_Delete without the deletion gate",
                "TopicShredder uses KafkaAdmins instead of its port",
            ],
            FindViolationsBeside(typeof(BannerShredder))
        );

    /// <summary>The default implementation of a member would silently replace that of the real client.</summary>
    [Fact]
    public void Gated_registry_forwards_every_member() =>
        Assert.DoesNotContain(typeof(GatedRegistry).GetInterfaceMap(typeof(ISchemaRegistry)).TargetMethods, method =>
            method.DeclaringType!.IsInterface
        );

    private static List<string> FindViolationsBeside(Type sibling) =>
        DeletionGateRule.FindViolations(sibling.Assembly, type => type.Namespace == sibling.Namespace);
}
