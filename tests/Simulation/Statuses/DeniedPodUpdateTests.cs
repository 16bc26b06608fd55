using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Statuses;

/// <summary>The pods of these kinds stay healthy when the webhook denies an update.</summary>
public sealed class DeniedPodUpdateTests
{
    [Theory]
    [InlineData("proxy", "RestProxy")]
    [InlineData("backup", "KafkaBackup")]
    [InlineData("restore-backup", "KafkaRestore")]
    public void Denied_update_is_reported_until_it_is_reverted(string baseline, string kind)
    {
        var installed = Baselines.Get(baseline).Manifests;
        var key = Baselines.Get(baseline).SubjectOf(kind)!;
        var moved = installed.Get(key);
        moved["spec"]!["clusterRef"]!["name"] = "payments";
        var install = new HistoryStep("Install", installed.ToFiles());
        HistoryStep[] steps = [install, new("Move", installed.With(moved).ToFiles()), install];

        var problems = SimulatedPlatform.Run(1, async platform =>
        {
            await platform.CreateAsync(Prerequisites.For(steps));
            var reported = new List<string>();
            foreach (var step in steps)
            {
                await platform.PushAsync(step);
                Assert.True(await platform.SettleAsync());
                reported.Add(string.Join('\n', await platform.FindProblemsAsync()));
            }

            return reported;
        });

        Assert.Equal("", problems[0]);
        Assert.Contains($"{key}", problems[1]);
        Assert.Contains("GEN-02", problems[1]);
        Assert.Equal("", problems[2]);
    }
}
