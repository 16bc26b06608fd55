using GitOpsKafka.Controllers.Runner;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Users;

/// <summary>Registers the services that reconcile KafkaUsers.</summary>
internal static class UserModule
{
    public static IServiceCollection AddUserModule(this IServiceCollection services) =>
        services
            .AddKindController<UserController>()
            .AddSingleton<ClientAccessReader>()
            .AddSingleton<CredentialReconciler>()
            .AddSingleton<ReconciledSecrets>()
            .AddSingleton<UserWriter>()
            .AddSingleton<UserRemover>()
            .AddLoop<UserRemovalLoop>()
            .AddLoop<UserSecretLoop>();
}
