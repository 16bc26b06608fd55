using GitOpsKafka.Tests.Architecture.ToyKind.Shortcuts;
using GitOpsKafka.Worker;
using GitOpsKafka.Worker.Clusters.Nodes;
using Mono.Cecil;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// Enforces that only the <see cref="PodGate"/> deletes a pod. Compiled code does not show the type of a key, so every
/// class that deletes a Kubernetes object is listed. The worker's client denies a pod to the listed classes too.
/// </summary>
public sealed class PodGateTests
{
    private static readonly string[] Allowed =
    [
        "PodGate deletes",
        "PodGate permits",
        // They forward the writes of others.
        "GatedKubernetes deletes",
        "ObjectWriter deletes",
        "OwnedKubernetes deletes",
        // They delete other types of objects.
        "BaselineStore deletes",
        "CertificateCleanupStep deletes",
        "MigrationWriter deletes",
        "MirrorSecretCleaner deletes",
        "MirrorSecretWriter deletes",
        "NodeReplacementStep deletes",
        "OperationLoop deletes",
        "PostponedRemovals deletes",
        "PredecessorSecrets deletes",
        "RemovedBrokerCleaner deletes",
        "ResetLedgerLoop deletes",
        "TeardownLoop deletes",
        "VolumeExpansionStep deletes",
    ];

    [Fact]
    public void Only_the_gate_deletes_pods()
    {
        var violations = FindUses(typeof(PodGate)).Except(Allowed).ToList();

        Assert.True(
            violations.Count == 0,
            $"Delete pods with the PodGate, or list a class that deletes other objects:\n{string.Join('\n', violations)}"
        );
    }

    [Theory]
    [InlineData("PodShredder deletes")]
    [InlineData("PodEffectWriter deletes")]
    [InlineData("PodEffectWriter permits")]
    public void Toy_operation_that_deletes_a_pod_directly_is_reported(string violation) =>
        Assert.Contains(violation, FindUses(typeof(PodShredder)).Except(Allowed));

    private static List<string> FindUses(Type member)
    {
        using var module = ModuleDefinition.ReadModule(member.Assembly.Location);
        var uses = new List<string>();
        foreach (var type in module.Types)
        {
            var calls = DeletionGateRule.CallsOf(type).ConvertAll(call => $"{call.DeclaringType.Name}.{call.Name}");
            if (
                calls.Exists(call => call.Contains("KubernetesApi.Delete", StringComparison.Ordinal))
                || (calls.Contains("DeleteObject..ctor") && calls.Contains("ObjectWriter.WriteAsync"))
            )
                uses.Add($"{type.Name} deletes");
            if (calls.Contains("PodPermit..ctor"))
                uses.Add($"{type.Name} permits");
        }

        return uses;
    }
}
