using GitOpsKafka.Worker.Clusters.Rolling;
using GitOpsKafka.Worker.Clusters.Security;
using GitOpsKafka.Worker.Users.Rotations;

namespace GitOpsKafka.Worker.Users;

/// <summary>Registers the services that reconcile KafkaUsers.</summary>
internal static class UserModule
{
    public static IServiceCollection AddUserModule(this IServiceCollection services) =>
        services
            .AddKindController<UserController>()
            .AddSingleton<AclRevoker>()
            .AddSingleton<ClientAccessReader>()
            .AddSingleton<CredentialReconciler>()
            .AddSingleton<PasswordVerifier>()
            .AddSingleton<PredecessorSecrets>()
            .AddSingleton<PrivilegedNameGuard>()
            .AddSingleton<ReconciledSecrets>()
            .AddSingleton<GracefulRotator>()
            .AddSingleton<RotationAccessWriter>()
            .AddSingleton<RotationRecords>()
            .AddSingleton<BrokerPropagation>()
            .AddSingleton<CertificateNames>()
            .AddSingleton<UserHistories>()
            .AddSingleton<TakeoverGuard>()
            .AddSingleton<CredentialTypeGuard>()
            .AddSingleton<UserOwnership>()
            .AddSingleton<UserReader>()
            .AddSingleton<UserWriter>()
            .AddSingleton<IRestartGate, PasswordRepairGate>()
            .AddSingleton<IDeclaredUsers, DeclaredUsers>()
            .AddLoop<PostponedRemovals>()
            .AddLoop<RotationRecordLoop>()
            .AddLoop<UserRemovalLoop>()
            .AddLoop<UserSecretLoop>();
}
