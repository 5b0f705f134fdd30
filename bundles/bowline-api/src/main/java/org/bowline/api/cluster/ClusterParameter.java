package org.bowline.api.cluster;

/**
 * A cluster-wide setting that a {@link RoleDriver} accepts. Values are trimmed, have at most {@link #MAX_LENGTH}
 * characters and are visible to viewers, so they must not be secrets.
 *
 * @param name the key in requests and assignments, such as {@code pod-range}
 * @param label the label in forms and plans
 * @param hint one sentence that explains the value
 * @param flag whether the value is {@code true} or {@code false}; otherwise it is text, which may be empty
 * @param defaultValue the value of a new cluster if the user does not specify one
 * @param changeable whether the value can be changed after the cluster has been created
 * @param advanced whether the parameter is for experts. Setting it requires the admin role, and forms hide it at first
 */
public record ClusterParameter(
        String name,
        String label,
        String hint,
        boolean flag,
        String defaultValue,
        boolean changeable,
        boolean advanced) {
    /** The maximum length of a value, in characters. Values are stored with every update of the cluster. */
    public static final int MAX_LENGTH = 256;

    /** Creates a parameter that is not advanced. */
    public ClusterParameter(
            String name, String label, String hint, boolean flag, String defaultValue, boolean changeable) {
        this(name, label, hint, flag, defaultValue, changeable, false);
    }
}
