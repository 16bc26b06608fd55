using GitOpsKafka.Clients.Backups;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Worker.Topics;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Worker.Backups;

/// <summary>Registers the services that reconcile KafkaBackups and KafkaRestores.</summary>
internal static class BackupModule
{
    public static IServiceCollection AddBackupModule(this IServiceCollection services)
    {
        services.TryAddSingleton<IBackupApi, BackupHttpApi>();
        return services
            .AddKindController<BackupController<KafkaBackup>>()
            .AddKindController<BackupController<KafkaRestore>>()
            .AddSingleton<BackupTokens>()
            .AddSingleton<BackupPodClient>()
            .AddSingleton<FinalCheckpoints>()
            .AddSingleton<ITopicDeletionGuard>(provider => provider.GetRequiredService<FinalCheckpoints>())
            .AddSingleton<BackupPodObserver>()
            .AddSingleton<RestoreFinalizer>()
            .AddSingleton<BackupMonitor>()
            .AddLoop<BackupVolumeLoop>()
            .AddLoop<BackupLoop>();
    }
}
