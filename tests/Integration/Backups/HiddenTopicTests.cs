using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Backs up a cluster as a user to whom Kafka does not list every topic.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class HiddenTopicTests(SharedCaptureBrokers brokers)
{
    [SkippableFact]
    public async Task Denied_topic_is_a_fault_if_it_is_named_or_declared_and_the_others_are_copied()
    {
        var broker = await brokers.GetAsync();
        foreach (var name in new[] { "veiled.open", "veiled.named", "veiled.declared", "veiled.excluded" })
            await broker.Kafka.CreateTopicAsync(name);
        await using var user = await RestrictedUser.CreateAsync(broker, "veiled.open", "veiled.group");
        using var folder = new BackupFolder();
        var settings = SteppedBackup.Selecting("veiled.");
        using (var unnamed = new SteppedBackup(user.Kafka, folder, settings))
        {
            await unnamed.RunRoundAsync();
            Assert.Null(unnamed.Fault);
        }

        var topics = new NameSelection { Include = ["veiled.*", "veiled.named"], Exclude = ["veiled.excluded"] };
        using var backup = new SteppedBackup(user.Kafka, folder, settings with { Topics = topics });
        backup.Cuts.Expect(["veiled.open", "veiled.declared", "veiled.excluded", "unselected"]);

        var checkpoint = await backup.RunRoundAsync();

        Assert.Equal("veiled.open", Assert.Single(checkpoint.Topics).Name);
        Assert.Equal(BackupReasons.TopicsUnreadable, backup.Fault?.Reason);
        Assert.Contains("(veiled.declared, veiled.named)", backup.Fault!.Message);
    }
}
