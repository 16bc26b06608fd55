namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>Maps the Git webhook endpoint in a web application.</summary>
public static class HookEndpoints
{
    public const string GenericPath = "/hooks/generic";

    /// <summary>Maps <c>POST /hooks/generic</c>. Requires <see cref="HookServices.AddHooks"/>.</summary>
    public static IEndpointConventionBuilder MapHooks(this IEndpointRouteBuilder endpoints) =>
        endpoints.MapPost(GenericPath, (HttpContext context, HookReceiver receiver) => receiver.ReceiveAsync(context));
}
