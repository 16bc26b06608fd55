namespace GitOpsKafka.Core.Resources;

/// <summary>Specifies whether the worker takes an automatic action, or only reports it.</summary>
public enum AutomationMode
{
    Apply,
    Recommend,
}
