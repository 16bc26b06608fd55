using GitOpsKafka.Adapters.Backups;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Controllers.Topics;
using GitOpsKafka.Platform.Kinds.Backups;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Controllers.Backups;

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
