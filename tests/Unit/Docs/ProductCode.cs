using System.Reflection;
using GitOpsKafka.Cli;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Webhook;
using GitOpsKafka.Worker;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>
/// Finds types and constants in the product's assemblies, regardless of their namespace and visibility.
/// </summary>
internal static class ProductCode
{
    private static readonly Type[] OneTypePerProject =
    [
        typeof(PlatformEvent),
        typeof(SwitchTable),
        typeof(WorkerOptions),
        typeof(ReconcilerOptions),
        typeof(WebhookOptions),
        typeof(RootCommandFactory),
    ];

    public static List<Type> Types { get; } = [.. OneTypePerProject.SelectMany(type => type.Assembly.GetTypes())];

    public static List<FieldInfo> Constants { get; } =
    [
        .. Types
            .SelectMany(type => type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
            .Where(constant => constant.IsLiteral),
    ];

    /// <param name="name">The type and the name of an integer constant, such as <c>ManifestTree.MaxDepth</c>.</param>
    public static long Number(string name)
    {
        var constant = Constants.Find(candidate =>
            $"{candidate.DeclaringType!.Name.Split('`')[0]}.{candidate.Name}" == name
        );
        return constant?.GetRawConstantValue() switch
        {
            int number => number,
            long number => number,
            _ => throw new InvalidOperationException($"{name} is not an integer constant of the product"),
        };
    }
}
