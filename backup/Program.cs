using GitOpsKafka.Backup.Hosting;
using GitOpsKafka.Clients.Hosting;
using Microsoft.AspNetCore.Builder;

namespace GitOpsKafka.Backup;

internal static class Program
{
    internal static Task<int> Main(string[] args) =>
        ProcessEntry.RunAsync(BackupSwitches.Table, args, () => Create(args));

    private static WebApplication Create(string[] args)
    {
        var builder = ProcessHost.CreateBuilder();
        builder.Configuration.AddProcessSettings(args, BackupSwitches.Table);
        builder.AddBackupProcess();
        var application = builder.Build();
        application.MapBackup();
        return application;
    }
}
