using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class StuckRolloutTests
{
    [Theory]
    [InlineData("proxy", "RestProxy")]
    [InlineData("connect", "KafkaConnect")]
    public void Corrected_template_reaches_a_broken_pod_on_Kubernetes_1_35_0(string baseline, string kind)
    {
        var history = new WrittenHistory(baseline)
            .Edit(kind, resource => resource["spec"]!["template"] = Template("broken"))
            .Edit(kind, resource => resource["spec"]!["template"] = Template("fixed"))
            .Build();

        SimulatedPlatform.Run(1, async platform =>
        {
            var nodes = platform.Environment.Nodes;
            nodes.StatefulSets.WaitsForUnreadyPods = true;
            nodes.Kubelet.CanStart = pod => ClassOf(pod) != "broken";
            List<KubeObject> PodsWith(string priorityClass) =>
                [
                    .. platform
                        .Environment.Kubernetes.Store.List(ResourceType.Pods, null)
                        .Items.Where(pod => ClassOf(pod) == priorityClass),
                ];
            await platform.CreateAsync(history.Prerequisites);
            await platform.PushAsync(history.Steps[0]);
            Assert.True(await platform.SettleAsync());

            await platform.PushAsync(history.Steps[1]);
            await platform.WaitAsync(TimeSpan.FromMinutes(2));
            var broken = Assert.Single(PodsWith("broken"));
            await platform.WaitAsync(TimeSpan.FromMinutes(2));
            Assert.Equal(broken.Uid, Assert.Single(PodsWith("broken")).Uid);
            await platform.PushAsync(history.Steps[2]);
            await platform.WaitAsync(TimeSpan.FromMinutes(4));

            Assert.Empty(PodsWith("broken"));
            Assert.Contains(PodsWith("fixed"), pod => pod.Key == broken.Key && pod.IsConditionTrue("Ready"));
            Assert.Empty(platform.Violations);
            return true;
        });
    }

    private static JsonObject Template(string priorityClass) => new() { ["priorityClassName"] = priorityClass };

    private static string? ClassOf(KubeObject pod) => pod.At("spec", "priorityClassName")?.GetString();
}
