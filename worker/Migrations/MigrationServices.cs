using GitOpsKafka.Worker.Migrations.Clusters;
using GitOpsKafka.Worker.Migrations.Connectors;
using GitOpsKafka.Worker.Migrations.Groups;
using GitOpsKafka.Worker.Migrations.Users;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Migrations;

/// <summary>
/// Registers the migrations of what earlier releases have stored in Kubernetes. Each is a loop that selects only the
/// objects in an old format, so it converts an object once, also if a restore brings it back. See decision 0092.
/// </summary>
internal static class MigrationServices
{
    public static IServiceCollection AddMigrations(this IServiceCollection services) =>
        services
            .AddLoop<AcceptanceLoop>()
            .AddLoop<ClusterRecordLoop>()
            .AddLoop<UserHistoryLoop>()
            .AddLoop<RemovalRecordLoop>()
            .AddLoop<ProgressRecordLoop>()
            .AddLoop<HandledRequestLoop>()
            .AddLoop<ResetLedgerLoop>()
            .AddSingleton<IRecordMigration>(provider => provider.GetRequiredService<ResetLedgerLoop>());
}
